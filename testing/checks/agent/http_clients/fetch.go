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
	if len(os.Args) > 2 {
		return http.Post(os.Args[1], "application/json", strings.NewReader(os.Args[2]))
	}
	return http.Get(os.Args[1])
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
