package command

import (
	"errors"
	"fmt"
	"net/url"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// usageError is a mistake in the command line.
type usageError struct{ error }

func usagef(format string, args ...any) error {
	return usageError{fmt.Errorf(format, args...)}
}

// exitCode ends a command that has already printed why it failed.
type exitCode int

func (c exitCode) Error() string { return fmt.Sprintf("exit code %d", int(c)) }

// describe rewords the part of an error that comes from client-go.
func describe(err error) string {
	reword := func(cause error, text string) string { return strings.Replace(err.Error(), cause.Error(), text, 1) }
	if status, ok := errors.AsType[*apierrors.StatusError](err); ok {
		if apierrors.IsUnauthorized(status) {
			return reword(status, "the API server does not accept your login; log in again")
		}
		return reword(status, fmt.Sprintf("Error from server (%s): %v", status.ErrStatus.Reason, status))
	}
	if request, ok := errors.AsType[*url.Error](err); ok {
		return reword(request, fmt.Sprintf("cannot reach the API server (%v); check your network and context", request.Err))
	}
	return err.Error()
}
