// Usage: fetch URL [BODY]. Prints the response as it arrives.
package main

import (
	"io"
	"log"
	"net/http"
	"os"
	"strings"
)

func send() (*http.Response, error) {
	method, body := http.MethodGet, ""
	if len(os.Args) > 2 {
		method, body = http.MethodPost, os.Args[2]
	}
	request, err := http.NewRequest(method, os.Args[1], strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Fusebox-Client", "test")
	return http.DefaultClient.Do(request)
}

func main() {
	response, err := send()
	if err != nil {
		log.Fatal(err)
	}
	if _, err := io.Copy(os.Stdout, response.Body); err != nil || response.StatusCode >= 300 {
		log.Fatal(response.Status, err)
	}
}
