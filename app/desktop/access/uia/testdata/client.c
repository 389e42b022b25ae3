// Reads Settle's window from a second process, as a screen reader does. Each line of input is a command:
//   flag      tells Windows that a screen reader is running, as NVDA does
//   narrator  holds Narrator's mutex
//   switch    goes to another window and back
//   list      prints every element
//   follow    prints each element that gets the focus from now on
//   keep      keeps the last element listed; "kept" asks for its name again
//   hang      never returns from the next focus event
#define COBJMACROS
#include <windows.h>
#include <initguid.h>
#include <uiautomation.h>
#include <stdio.h>

#define MUST(x) do { HRESULT r = x; if (r) { printf("%s failed: %lx\n", #x, r); exit(1); } } while (0)

static volatile int hangs;

static BOOL CALLBACK find_window(HWND window, LPARAM found) {
  char title[200] = "";
  GetWindowTextA(window, title, sizeof title);
  if (IsWindowVisible(window) && strstr(title, "Settle")) *(HWND *)found = window;
  return TRUE;
}

static const char *type_name(int type) {
#define NAME(x) case UIA_##x##ControlTypeId: return #x;
  switch (type) {
    NAME(Button) NAME(CheckBox) NAME(ComboBox) NAME(Edit) NAME(Hyperlink) NAME(ListItem) NAME(RadioButton) NAME(Text)
    NAME(Window)
  }
  return "Other";
}

static void print(const char *why, IUIAutomationElement *e) {
  char line[4000] = "", hint[4000] = "";
  BSTR name = 0;
  VARIANT help = {0};
  int type = 0;
  HRESULT r = IUIAutomationElement_get_CurrentName(e, &name);
  IUIAutomationElement_get_CurrentControlType(e, &type);
  IUIAutomationElement_GetCurrentPropertyValueEx(e, UIA_HelpTextPropertyId, TRUE, &help);
  WideCharToMultiByte(CP_UTF8, 0, name, -1, line, sizeof line - 1, 0, 0);
  if (help.vt == VT_BSTR) WideCharToMultiByte(CP_UTF8, 0, help.bstrVal, -1, hint, sizeof hint - 1, 0, 0);
  if (FAILED(r)) printf("%s error %lx\n", why, r);
  else printf("%s %s: %s | %s\n", why, type_name(type), line, hint);
  fflush(stdout);
}

static HRESULT WINAPI query(void *self, REFIID id, void **out) {
  *out = IsEqualIID(id, &IID_IUnknown) || IsEqualIID(id, &IID_IUIAutomationFocusChangedEventHandler) ? self : 0;
  return *out ? S_OK : E_NOINTERFACE;
}
static ULONG WINAPI one(void *self) { return 1; }
static HRESULT WINAPI focused(void *self, IUIAutomationElement *e) {
  print("focus", e);
  if (hangs) Sleep(INFINITE);
  return S_OK;
}
static void *methods[] = {query, one, one, focused}, *handler = methods;

static IUIAutomationElement *list(IUIAutomation *automation) {
  IUIAutomationElement *e;
  IUIAutomationCondition *any;
  IUIAutomationElementArray *all;
  HWND window = 0;
  int count = 0;
  EnumWindows(find_window, (LPARAM)&window);
  MUST(IUIAutomation_ElementFromHandle(automation, window, &e));
  MUST(IUIAutomation_CreateTrueCondition(automation, &any));
  MUST(IUIAutomationElement_FindAll(e, TreeScope_Descendants, any, &all));
  if (all) IUIAutomationElementArray_get_Length(all, &count);
  for (int i = 0; i < count; i++) {
    MUST(IUIAutomationElementArray_GetElement(all, i, &e));
    print("element", e);
  }
  return e;
}

static void switch_and_return(void) {
  HWND window = 0, other = CreateWindowA("STATIC", "Other", WS_POPUP | WS_VISIBLE, 0, 0, 50, 50, 0, 0, 0, 0);
  EnumWindows(find_window, (LPARAM)&window);
  SetForegroundWindow(other);
  Sleep(1000);
  SetForegroundWindow(window);
  DestroyWindow(other);
}

int main(void) {
  IUIAutomation *automation;
  IUIAutomationElement *last = 0, *kept = 0;
  char command[20];
  CoInitializeEx(0, COINIT_MULTITHREADED);
  MUST(CoCreateInstance(&CLSID_CUIAutomation, 0, CLSCTX_INPROC_SERVER, &IID_IUIAutomation, (void **)&automation));
  while (scanf("%19s", command) == 1) {
    if (!strcmp(command, "flag")) SystemParametersInfoW(SPI_SETSCREENREADER, TRUE, 0, SPIF_UPDATEINIFILE);
    if (!strcmp(command, "narrator")) CreateMutexW(0, FALSE, L"NarratorRunning");
    if (!strcmp(command, "switch")) switch_and_return();
    if (!strcmp(command, "list")) last = list(automation);
    if (!strcmp(command, "follow")) MUST(IUIAutomation_AddFocusChangedEventHandler(automation, 0, (void *)&handler));
    if (!strcmp(command, "keep")) kept = last;
    if (!strcmp(command, "kept")) print("kept", kept);
    if (!strcmp(command, "hang")) hangs = 1;
    puts("done");
    fflush(stdout);
  }
  return 0;
}
