# Removes the password filter, its agent and their data from a domain controller. It can run again at any time.
# LSASS keeps the filter until Windows restarts. Without its data the filter accepts every password.

#Requires -Version 5.1
#Requires -RunAsAdministrator
$ErrorActionPreference = 'Stop'

$service = 'passquorum-agent'
$package = 'passquorum_filter'
$data = "$env:SystemDrive\ProgramData\passquorum-controller"
$programs = Join-Path $env:ProgramFiles 'passquorum-controller'
$lsa = 'HKLM:\SYSTEM\CurrentControlSet\Control\Lsa'
$eventSource = 'HKLM:\SYSTEM\CurrentControlSet\Services\EventLog\Application\passquorum'
$loadedMark = 'HKLM:\SYSTEM\CurrentControlSet\Control\passquorum-filter-loaded'

if (-not [Environment]::Is64BitProcess) { throw 'Run this script in the 64-bit PowerShell.' }

$packages = @((Get-ItemProperty $lsa).'Notification Packages')
if ($package -in $packages) {
    Set-ItemProperty $lsa 'Notification Packages' ([string[]]@($packages -ne $package)) -Type MultiString
}

if (Get-Service $service -ErrorAction SilentlyContinue) {
    Stop-Service $service
    $printed = & sc.exe delete $service
    if ($LASTEXITCODE -ne 0) { throw "The service $service was not removed: $printed" }
}

if (Test-Path $loadedMark) {
    # The loaded filter still reads the folder. It stays, so that no user can create another in its place.
    Remove-Item (Join-Path $data 'fail-closed') -ErrorAction SilentlyContinue
    if (Test-Path $data) { Get-ChildItem $data -Force | Remove-Item -Recurse -Force }
    Write-Warning 'LSASS still holds the filter. Restart this controller, and run this script again to remove the rest.'
    return
}

foreach ($path in $data, $programs, $eventSource, (Join-Path $env:SystemRoot "System32\$package.dll*")) {
    if (Test-Path $path) { Remove-Item $path -Recurse -Force }
}
