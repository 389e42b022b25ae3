package uia

/*
#include <stdint.h>

static long (*at_pixel)(void *, int, int, void *);
static long at_point(void *self, double x, double y, void *out) { return at_pixel(self, (int)x, (int)y, out); }

static uintptr_t taking_doubles(uintptr_t method) {
	at_pixel = (void *)method;
	return (uintptr_t)at_point;
}
*/
import "C"

// takingDoubles adapts the one method that is passed floating-point numbers, which a Go callback cannot receive.
func takingDoubles(method uintptr) uintptr { return uintptr(C.taking_doubles(C.uintptr_t(method))) }
