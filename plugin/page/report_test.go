package page

import (
	"regexp"
	"strings"
	"testing"
)

func report(t *testing.T, message any) string {
	t.Helper()
	var html strings.Builder
	if err := WriteReport(&html, message); err != nil {
		t.Fatal(err)
	}
	return html.String()
}

func TestReportRefersToNoOtherFile(t *testing.T) {
	if found := regexp.MustCompile(`(?m)^(import|export) .*| src=".*|rel="stylesheet".*`).FindString(report(t, nil)); found != "" {
		t.Errorf("the report still has %q", found)
	}
}

func TestMarkupInFactsDoesNotEndTheirElement(t *testing.T) {
	html := report(t, map[string]string{"error": "</script><!--"})
	if strings.Count(html, "</script") != 2 || strings.Contains(html, "<!--") {
		t.Error("the markup is in the report unescaped")
	}
}

func TestReportPolicyAllowsItsScriptAndStyle(t *testing.T) {
	html := report(t, nil)
	for _, element := range []string{`<style>(.+)</style>`, `<script type="module">(.+)</script>`} {
		parts := regexp.MustCompile("(?s)" + element).FindStringSubmatch(html)
		if parts == nil || !strings.Contains(html, hashSource(parts[1])) {
			t.Errorf("the policy has no hash of %s", element)
		}
	}
}
