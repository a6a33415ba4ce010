// Package dashboard serves the page, its event stream and its reports on 127.0.0.1.
//
// The server reads the cluster with the user's rights, so only the user's browser may reach it. A random token in the
// path keeps out other users of the machine and other web sites. The check of Host defeats DNS rebinding.
package dashboard

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"path"
	"strings"
	"time"

	"fusebox.dev/plugin/internal/live"
	"fusebox.dev/plugin/page"
)

const browserTimeout = 30 * time.Second

// contentTypes replaces the system's table, in which Windows may have text/plain for scripts.
var contentTypes = map[string]string{".html": "text/html", ".js": "text/javascript", ".css": "text/css"}

// Server is one dashboard.
type Server struct {
	feed     *live.Feed
	listener net.Listener
	// host is the address as a browser writes it, without the default port.
	host  string
	token string
	// streams has one element for each open stream.
	streams chan struct{}
}

// Listen opens the port, or a free one for 0.
func Listen(feed *live.Feed, port int) (*Server, error) {
	listener, err := net.Listen("tcp4", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return nil, fmt.Errorf("the dashboard cannot use port %d (%w); choose another with --port, or leave that out",
			port, cmp.Or(errors.Unwrap(err), err))
	}
	host := strings.TrimSuffix(listener.Addr().String(), ":80")
	return &Server{feed, listener, host, rand.Text(), make(chan struct{}, maxStreams)}, nil
}

// URL is the address of the overview, with the token.
func (s *Server) URL() string { return "http://" + s.host + "/" + s.token + "/" }

// Serve answers requests until the context ends.
func (s *Server) Serve(ctx context.Context) error {
	server := &http.Server{
		Handler:                      http.HandlerFunc(s.guard),
		DisableGeneralOptionsHandler: true,
		ReadHeaderTimeout:            browserTimeout,
		WriteTimeout:                 browserTimeout,
		IdleTimeout:                  browserTimeout,
	}
	defer context.AfterFunc(ctx, func() { server.Close() })()
	if err := server.Serve(s.listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func (s *Server) guard(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Security-Policy", page.Policy)
	w.Header().Set("Cross-Origin-Resource-Policy", "same-origin")
	w.Header().Set("Referrer-Policy", "no-referrer")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
	token, name, hasSlash := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	switch {
	case r.Host != s.host || subtle.ConstantTimeCompare([]byte(token), []byte(s.token)) != 1:
		http.Error(w, "This address has the wrong host or token. Open the one that kubectl fusebox dashboard printed.",
			http.StatusForbidden)
	case r.Method != http.MethodGet:
		w.Header().Set("Allow", http.MethodGet)
		http.Error(w, "The dashboard changes nothing, and answers only GET.", http.StatusMethodNotAllowed)
	case !hasSlash:
		http.Redirect(w, r, s.URL(), http.StatusFound)
	case name == "events":
		s.serveStream(w, r)
	case name == "report":
		s.serveReport(w, r)
	default:
		serveFile(w, r, cmp.Or(name, "index.html"))
	}
}

func serveFile(w http.ResponseWriter, r *http.Request, name string) {
	content, err := fs.ReadFile(page.Files, name)
	contentType := contentTypes[path.Ext(name)]
	if err != nil || contentType == "" {
		http.NotFound(w, r)
		return
	}
	w.Header().Set("Content-Type", contentType+"; charset=utf-8")
	w.Write(content)
}

func (s *Server) serveReport(w http.ResponseWriter, r *http.Request) {
	report, err := s.feed.Report(r.URL.Query().Get("group"), r.URL.Query().Get("incident"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusNotFound)
		return
	}
	var file bytes.Buffer
	if err := page.WriteReport(&file, report); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Disposition", fmt.Sprintf("attachment; filename=%q", report.FileName()))
	file.WriteTo(w)
}
