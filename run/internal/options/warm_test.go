package options

import (
	"slices"
	"strings"
	"testing"
)

func TestWarmImportCollectsThePackagesOfAllItsUses(t *testing.T) {
	o, err := parse("--warm", "--warm-import", "cv2, flash_attn", "--warm-import=h5py", "true")
	if err != nil || !slices.Equal(o.WarmImports, []string{"cv2", "flash_attn", "h5py"}) {
		t.Errorf("%q, %v", o.WarmImports, err)
	}
}

func TestWarmImportIsRefusedWithoutWarmOrWithoutAPackageName(t *testing.T) {
	for words, said := range map[string]string{
		"--warm-import cv2 true":                  "needs --warm",
		"--warm --warm-import= true":              "top-level packages",
		"--warm --warm-import a,,b true":          "top-level packages",
		"--warm --warm-import flash-attn true":    "top-level packages",
		"--warm --warm-import megatron.core true": "top-level packages",
	} {
		if _, err := parse(strings.Fields(words)...); err == nil || !strings.Contains(err.Error(), said) {
			t.Errorf("%q: %v", words, err)
		}
	}
}
