; SettleSetup.exe installs Settle for one person, without an administrator. /S installs silently.
; scripts/installers.sh defines VERSION, FROM, OUT and SIGN.
Target amd64-unicode
Name "Settle"
OutFile "${OUT}"
RequestExecutionLevel user
ManifestDPIAware true
InstallDir "$LOCALAPPDATA\Programs\Settle"
AllowSkipFiles off
BrandingText "Settle ${VERSION}"
!uninstfinalize '"${SIGN}" "%1"' = 0

VIProductVersion "${VERSION}.0"
VIAddVersionKey ProductName "Settle"
VIAddVersionKey CompanyName "The Settle authors"
VIAddVersionKey FileDescription "Settle setup"
VIAddVersionKey FileVersion "${VERSION}"
VIAddVersionKey ProductVersion "${VERSION}"
VIAddVersionKey LegalCopyright "Copyright The Settle authors. MIT licence."

!define APPS "Software\Microsoft\Windows\CurrentVersion\Uninstall\Settle"
!define RUN "Software\Microsoft\Windows\CurrentVersion\Run"
!define KEPT "Uninstalling Settle does not delete your data. It stays in $LOCALAPPDATA\Settle, or in the folder that your IT team chose."

!include LogicLib.nsh
!include MUI2.nsh
!define MUI_ICON "${FROM}/settle.ico"
!define MUI_UNICON "${FROM}/settle.ico"
!define MUI_WELCOMEPAGE_TITLE "Install Settle ${VERSION}"
!define MUI_WELCOMEPAGE_TEXT "This installs Settle for you only. You do not need an administrator.$\n$\nIf you already use Settle, your data will not be changed."
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_INSTFILES
!define MUI_FINISHPAGE_TITLE "Settle is installed"
!define MUI_FINISHPAGE_TEXT "You can find Settle in the Start menu. If you have an invitation file, double-click it to join.$\n$\nIf Settle is already open, quit it and open it again to use this version."
!define MUI_FINISHPAGE_RUN "$INSTDIR\settle.exe"
!define MUI_FINISHPAGE_RUN_TEXT "Open Settle"
!insertmacro MUI_PAGE_FINISH
!define MUI_UNCONFIRMPAGE_TEXT_TOP "${KEPT}"
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE "English"

!macro FileTypesChanged
  System::Call "shell32::SHChangeNotify(i 0x08000000, i 0, p 0, p 0)"
!macroend

; A Settle that IT installed for the whole computer is used instead.
Function .onInit
  ReadRegStr $0 HKLM "Software\Settle" "Folder"
  ${If} $0 != ""
  ${AndIf} ${FileExists} "$0settle.exe"
    ${IfNot} ${Silent}
      MessageBox MB_OK|MB_ICONINFORMATION "Your IT team has already installed Settle on this computer. It will open now."
      Exec '"$0settle.exe"'
    ${EndIf}
    SetErrorLevel 0
    Quit
  ${EndIf}
FunctionEnd

; Windows cannot overwrite a program that is running, but it can rename it. The old one keeps running.
!macro Replace program
  StrCpy $1 0
  ${Do}
    IntOp $1 $1 + 1
    StrCpy $0 "$INSTDIR\${program}.$1.old"
  ${LoopWhile} ${FileExists} $0
  ${For} $2 1 20 ; a virus scanner may hold either file for a moment
    Rename "$INSTDIR\${program}" $0
    ClearErrors
    Rename "$INSTDIR\${program}.new" "$INSTDIR\${program}"
    ${IfNotThen} ${Errors} ${|} ${Break} ${|}
    Rename $0 "$INSTDIR\${program}"
    Sleep 250
  ${Next}
  ${If} ${FileExists} "$INSTDIR\${program}.new"
    Delete "$INSTDIR\settle*.exe.new"
    SetErrorLevel 2
    Abort "Another program is using ${program}. Restart your computer, then run this setup again."
  ${EndIf}
!macroend

Section
  SetOutPath $INSTDIR
  ; Both are written in full first, so that a full disk leaves the old version working.
  File /oname=settle.exe.new "${FROM}/settle.exe"
  File /oname=settlectl.exe.new "${FROM}/settlectl.exe"
  File "${FROM}/LICENCES.txt"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  !insertmacro Replace settle.exe
  !insertmacro Replace settlectl.exe
  Delete "$INSTDIR\settle*.exe.*.old" ; one that is still running goes next time

  CreateShortcut "$SMPROGRAMS\Settle.lnk" "$INSTDIR\settle.exe"
  WriteRegStr HKCU "Software\Classes\.settle" "" "Settle.File"
  WriteRegStr HKCU "Software\Classes\Settle.File" "" "Settle invitation or transfer file"
  WriteRegStr HKCU "Software\Classes\Settle.File\DefaultIcon" "" "$INSTDIR\settle.exe,0"
  WriteRegStr HKCU "Software\Classes\Settle.File\shell\open\command" "" '"$INSTDIR\settle.exe" "%1"'
  !insertmacro FileTypesChanged

  WriteRegStr HKCU "${APPS}" DisplayName "Settle"
  WriteRegStr HKCU "${APPS}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${APPS}" DisplayIcon "$INSTDIR\settle.exe"
  WriteRegStr HKCU "${APPS}" Publisher "The Settle authors"
  WriteRegStr HKCU "${APPS}" Comments "${KEPT}"
  WriteRegStr HKCU "${APPS}" InstallLocation "$INSTDIR"
  WriteRegStr HKCU "${APPS}" UninstallString '"$INSTDIR\uninstall.exe"'
  WriteRegStr HKCU "${APPS}" QuietUninstallString '"$INSTDIR\uninstall.exe" /S'
  WriteRegDWORD HKCU "${APPS}" NoModify 1
  WriteRegDWORD HKCU "${APPS}" NoRepair 1
SectionEnd

!macro Remove program
  ${Do}
    Delete "$INSTDIR\${program}"
    ${IfNotThen} ${FileExists} "$INSTDIR\${program}" ${|} ${Break} ${|}
    ${IfNot} ${Cmd} `MessageBox MB_RETRYCANCEL "${program} is still running. Quit it, then select Retry. Look for Settle's icon near the clock." /SD IDCANCEL IDRETRY`
      SetErrorLevel 2
      Abort "Settle is still installed."
    ${EndIf}
  ${Loop}
!macroend

; Files are deleted by name, so nothing else in the folder is touched.
Section Uninstall
  !insertmacro Remove settle.exe
  !insertmacro Remove settlectl.exe
  Delete "$INSTDIR\settle*.exe.*.old"
  Delete "$INSTDIR\settle*.exe.new"
  Delete "$INSTDIR\LICENCES.txt"
  Delete "$INSTDIR\uninstall.exe"
  RMDir "$INSTDIR"
  Delete "$SMPROGRAMS\Settle.lnk"
  DeleteRegKey HKCU "Software\Classes\.settle"
  DeleteRegKey HKCU "Software\Classes\Settle.File"
  !insertmacro FileTypesChanged
  DeleteRegKey HKCU "${APPS}"

  ; Stop starting this copy at log-on. The computer's own Settle may use the same entry.
  ReadRegStr $0 HKCU "${RUN}" "Settle"
  StrCpy $1 $0 1
  ${IfThen} $1 == '"' ${|} StrCpy $0 $0 "" 1 ${|} ; the path is quoted only if it has a space
  StrLen $1 "$INSTDIR\settle.exe"
  StrCpy $0 $0 $1
  ${If} $0 == "$INSTDIR\settle.exe"
    DeleteRegValue HKCU "${RUN}" "Settle"
  ${EndIf}
  DetailPrint "Your data is still in $LOCALAPPDATA\Settle."
SectionEnd
