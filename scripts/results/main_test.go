package main

import (
	"strings"
	"testing"

	"settle.example/settle/internal/test/expect"
)

func TestResultsComeAsPackagesFinishWithOnlyFailuresOutput(t *testing.T) {
	got := ""
	report(strings.NewReader(`not JSON
{"Action":"build-output","Output":"undefined: x\n"}
{"Action":"output","Package":"slow","Test":"A","Output":"=== RUN   A\n"}
{"Action":"output","Package":"slow","Test":"A","Output":"wrong\n"}
{"Action":"fail","Package":"slow","Test":"A"}
{"Action":"output","Package":"slow","Test":"B","Output":"fine\n"}
{"Action":"pass","Package":"slow","Test":"B"}
{"Action":"pass","Package":"quick","Test":"A"}
{"Action":"output","Package":"quick","Output":"PASS\n"}
{"Action":"output","Package":"quick","Output":"ok quick\n"}
{"Action":"pass","Package":"quick"}
{"Action":"output","Package":"slow","Test":"C","Output":"panic\n"}
{"Action":"output","Package":"slow","Output":"FAIL slow\n"}
{"Action":"fail","Package":"slow"}`), func(text string) { got += text })
	expect.Equal(t, got, "not JSON\nundefined: x\nok quick\nwrong\npanic\nFAIL slow\nFAIL\n")
}
