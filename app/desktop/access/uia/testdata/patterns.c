// Calls the providers of elements_windows_test.go from a thread that Go does not know, as Windows does.
#define COBJMACROS
#include <windows.h>
#include <initguid.h>
#include <uiautomation.h>

#define CALL(o, method, ...) (o)->lpVtbl->method(o, ##__VA_ARGS__)
#define WANT(x) if (!(x)) return __LINE__
#define OK(...) WANT(CALL(__VA_ARGS__) == S_OK)
#define PATTERN(e, name) ((I##name##Provider *)pattern(e, UIA_##name##PatternId, &IID_I##name##Provider))

static IUnknown *held[100];
static int count;
static void *hold(void *o) { return o ? held[count++] = o : 0; }

static void *as(void *o, REFIID id) {
  void *other = 0;
  if (o) CALL((IUnknown *)o, QueryInterface, id, &other);
  return hold(other);
}

static IRawElementProviderFragment *go(IRawElementProviderFragment *from, int direction) {
  IRawElementProviderFragment *to;
  CALL(from, Navigate, direction, &to);
  return hold(to);
}

static void *pattern(void *element, int number, REFIID id) {
  IRawElementProviderSimple *simple = as(element, &IID_IRawElementProviderSimple);
  IUnknown *found;
  CALL(simple, GetPatternProvider, number, &found);
  return as(hold(found), id);
}

static void *only(SAFEARRAY *array) {
  void *first = 0;
  if (array->rgsabound[0].cElements == 1) SafeArrayGetElement(array, &(LONG){0}, &first);
  SafeArrayDestroy(array);
  return hold(first);
}

static int reads(ITextRangeProvider *range, WCHAR *want) {
  BSTR text;
  return CALL(range, GetText, -1, &text) == S_OK && !wcscmp(text, want);
}

static DWORD WINAPI run(void *given) {
  const int next = NavigateDirection_NextSibling;
  IRawElementProviderFragmentRoot *root = as(hold(given), &IID_IRawElementProviderFragmentRoot);
  IRawElementProviderFragment *found, *e = go(as(root, &IID_IRawElementProviderFragment), NavigateDirection_FirstChild);
  struct UiaRect bounds;
  SAFEARRAY *array;
  BSTR s;
  int n;

  OK(root, ElementProviderFromPoint, 12.5, 55.0, &found); WANT(hold(found) == e);
  OK(e, get_BoundingRectangle, &bounds); WANT(bounds.top == 20 && bounds.width == 30);
  WANT(!PATTERN(e, Invoke) && !go(e, NavigateDirection_PreviousSibling));
  IToggleProvider *toggle = PATTERN(e, Toggle);
  OK(toggle, get_ToggleState, (void *)&n); WANT(n == ToggleState_On);
  WANT(CALL(toggle, get_ToggleState, 0) == E_POINTER);
  OK(toggle, Toggle);

  IValueProvider *value = PATTERN(e = go(e, next), Value);
  OK(value, get_Value, &s); WANT(!wcscmp(s, L"Guildford"));
  OK(value, get_IsReadOnly, &n); WANT(n);
  IExpandCollapseProvider *list = PATTERN(e, ExpandCollapse);
  OK(list, get_ExpandCollapseState, (void *)&n); WANT(n == ExpandCollapseState_Collapsed);
  OK(list, Expand);

  ISelectionProvider *tabs = PATTERN(e = go(e, next), Selection);
  OK(tabs, GetSelection, &array);
  ISelectionItemProvider *tab = PATTERN(only(array), SelectionItem);
  OK(tab, get_IsSelected, &n); WANT(n);
  tab = PATTERN(go(e, NavigateDirection_LastChild), SelectionItem);
  OK(tab, Select);

  value = PATTERN(e = go(e, next), Value);
  OK(value, get_Value, &s); WANT(!wcscmp(s, L"•••"));
  IInvokeProvider *button = PATTERN(e = go(e, next), Invoke);
  WANT(CALL(button, Invoke) == (HRESULT)UIA_E_ELEMENTNOTENABLED);

  ITextProvider *text = PATTERN(e = go(e, next), Text);
  OK(e, SetFocus);
  OK(root, GetFocus, &found); WANT(hold(found) == e);
  OK(text, GetSelection, &array);
  ITextRangeProvider *other, *range = as(only(array), &IID_ITextRangeProvider);
  WANT(reads(range, L"Phượng"));
  OK(range, Move, TextUnit_Word, 1, &n); WANT(n == 1 && reads(range, L"😀 "));
  OK(range, Clone, &other);
  OK(range, Compare, hold(other), &n); WANT(n);
  OK(range, MoveEndpointByRange, TextPatternRangeEndpoint_End, other, TextPatternRangeEndpoint_Start);
  OK(range, CompareEndpoints, TextPatternRangeEndpoint_End, other, TextPatternRangeEndpoint_End, &n); WANT(n < 0);
  OK(range, Select);
  OK(range, ExpandToEnclosingUnit, TextUnit_Line); WANT(reads(range, L"Phượng 😀 is\n"));
  OK(range, Move, TextUnit_Line, 99, &n); WANT(n == 1 && reads(range, L"here"));
  OK(range, MoveEndpointByUnit, TextPatternRangeEndpoint_End, TextUnit_Character, -1, &n); WANT(reads(range, L"her"));
  OK(range, FindText, L"ER", 0, 1, &other); WANT(reads(hold(other), L"er"));
  OK(range, FindAttribute, 40015, (VARIANT){0}, 0, &other); WANT(!other);
  OK(range, GetChildren, &array); WANT(!only(array));
  WANT(FAILED(CALL(range, ExpandToEnclosingUnit, 99)));
  value = PATTERN(e, Value);
  OK(value, SetValue, L"GU2"); WANT(reads(range, L""));
  OK(text, get_DocumentRange, &other); WANT(reads(hold(other), L"GU2"));

  button = PATTERN(go(e, next), Invoke);
  OK(button, Invoke); // everything goes
  WANT(CALL(button, Invoke) == (HRESULT)UIA_E_ELEMENTNOTAVAILABLE);
  WANT(CALL(range, GetText, -1, &s) == (HRESULT)UIA_E_ELEMENTNOTAVAILABLE && !s);
  while (count--) CALL(held[count], Release);
  return 0;
}

// check returns the line that failed, or 0.
__declspec(dllexport) DWORD check(void *root) {
  DWORD line = __LINE__;
  HANDLE thread = CreateThread(0, 0, run, root, 0, 0);
  WaitForSingleObject(thread, INFINITE);
  GetExitCodeThread(thread, &line);
  return line;
}
