# Removes the client, its shortcuts, its keys and its logs from a computer. It can run again at any time.

#Requires -Version 5.1
#Requires -RunAsAdministrator
$ErrorActionPreference = 'Stop'

$name = 'passquorum-client'
$programs = Join-Path $env:ProgramFiles $name
$data = Join-Path $env:ProgramData $name
$windows = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion'
$emulation = 'HKLM:\SOFTWARE\Microsoft\Internet Explorer\Main\FeatureControl\FEATURE_BROWSER_EMULATION'
$classes = '{7b0f6c52-3d1e-4a8b-9c47-51e2a6d0f30[123]}'

if (-not [Environment]::Is64BitProcess) { throw 'Run this script in the 64-bit PowerShell.' }

# The filter goes first, so that the ordinary tile is back whatever fails later.
Remove-Item "$windows\Authentication\Credential Provider Filters\$classes" -Recurse
Remove-Item "$windows\Authentication\Credential Providers\$classes" -Recurse
Remove-Item "HKLM:\SOFTWARE\Classes\CLSID\$classes" -Recurse
Remove-ItemProperty "$windows\Run" $name -ErrorAction SilentlyContinue
Remove-ItemProperty $emulation 'passquorum-windows-client.exe' -ErrorAction SilentlyContinue

if (Get-ScheduledTask $name -ErrorAction SilentlyContinue) { Unregister-ScheduledTask $name -Confirm:$false }
Get-Process 'passquorum-windows-client' -ErrorAction SilentlyContinue | Stop-Process -Force -PassThru | Wait-Process

foreach ($place in 'CommonDesktopDirectory', 'CommonPrograms') {
    Get-ChildItem ([Environment]::GetFolderPath($place)) -Filter *.url |
        Where-Object { (Get-Content -LiteralPath $_.FullName) -contains '[passquorum]' } | Remove-Item
}

# Unlike Remove-Item, this follows no link that a user may have put there.
if (Test-Path $data) { [IO.Directory]::Delete($data, $true) }
Remove-Item $programs -Recurse -Force -ErrorAction SilentlyContinue
if (Test-Path $programs) {
    Write-Warning 'A logon screen still holds the library. Restart this computer, and run this script again.'
}
