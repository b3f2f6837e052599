@echo off
rem SPDX-License-Identifier: Apache-2.0
rem Starts the portable StateMesh CLI on Windows.
setlocal DisableDelayedExpansion
set "STATEMESH_JAVA=java"
if defined JAVA_HOME set "STATEMESH_JAVA=%JAVA_HOME%\bin\java.exe"

"%STATEMESH_JAVA%" --dry-run "@%~dp0..\jvm.args" -cp "%~dp0..\lib\*" net.statemesh.cli.PortableMain >nul 2>&1
if errorlevel 1 goto without_java
"%STATEMESH_JAVA%" "@%~dp0..\jvm.args" -cp "%~dp0..\lib\*" net.statemesh.cli.PortableMain %*
exit /b %ERRORLEVEL%

:without_java
echo statemesh needs Java 25 or later, and "%STATEMESH_JAVA%" is missing or older. Install it, or set JAVA_HOME to its folder. 1>&2
exit /b 1
