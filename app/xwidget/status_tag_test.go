package xwidget_test

import (
	"testing"

	"settle.example/settle/app/look"
	"settle.example/settle/app/xwidget"
)

func TestTag(t *testing.T) {
	newApp(t, look.Light)
	tag := xwidget.NewTag(look.Success, "Available")
	before := tag.MinSize().Width
	tag.Set(look.Danger, "Over the cap")
	if tag.AccessibilityLabel() != "Over the cap" || tag.MinSize().Width <= before {
		t.Errorf("tag says %q at width %v", tag.AccessibilityLabel(), tag.MinSize().Width)
	}
}
