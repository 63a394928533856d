# Installs or upgrades the password filter and its agent on a domain controller. It takes the programs and agent.toml
# from its own folder, and changes only what differs. So it can be a startup script in a Group Policy object.

#Requires -Version 5.1
#Requires -RunAsAdministrator
$ErrorActionPreference = 'Stop'

$service = 'passquorum-agent'
$package = 'passquorum_filter'
$data = "$env:SystemDrive\ProgramData\passquorum-controller"
$programs = Join-Path $env:ProgramFiles 'passquorum-controller'
$agent = Join-Path $programs 'passquorum-agent.exe'
$settings = Join-Path $data 'agent.toml'
$filter = Join-Path $env:SystemRoot "System32\$package.dll"
$lsa = 'HKLM:\SYSTEM\CurrentControlSet\Control\Lsa'
$eventSource = 'HKLM:\SYSTEM\CurrentControlSet\Services\EventLog\Application\passquorum'
$loadedMark = 'HKLM:\SYSTEM\CurrentControlSet\Control\passquorum-filter-loaded'

function Get-Source($installed) { Join-Path $PSScriptRoot (Split-Path $installed -Leaf) }

function Test-Current($installed) {
    (Test-Path $installed) -and (Get-FileHash $installed).Hash -eq (Get-FileHash (Get-Source $installed)).Hash
}

# Windows cannot overwrite a loaded program, but it can rename one.
function Update-File($installed) {
    Remove-Item "$installed.*.old" -ErrorAction SilentlyContinue
    if (Test-Current $installed) { return }
    Copy-Item (Get-Source $installed) "$installed.new" -Force
    if (Test-Path $installed) { Move-Item $installed "$installed.$(New-Guid).old" }
    Move-Item "$installed.new" $installed
    Write-Output "Installed $installed"
}

function Invoke-Sc {
    $printed = & sc.exe @args
    if ($LASTEXITCODE -ne 0) { throw "sc.exe $args failed: $printed" }
}

if (-not [Environment]::Is64BitProcess) { throw 'Run this script in the 64-bit PowerShell.' }
foreach ($file in $agent, $settings, $filter) {
    if (-not (Test-Path (Get-Source $file))) { throw "$(Get-Source $file) is missing. See controllers.md." }
}

# Any user may create a folder in ProgramData, and could then plant rules in it. So the folder gets its permissions as
# it is created, and one with another owner is refused.
$access = 'D:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)'
$security = New-Object Security.AccessControl.DirectorySecurity
$security.SetSecurityDescriptorSddlForm("O:BA$access", 'Owner, Access')
if (-not (Test-Path $data)) { [void][IO.Directory]::CreateDirectory($data, $security) }
$present = Get-Acl $data
$isLink = (Get-Item $data -Force).Attributes.HasFlag([IO.FileAttributes]::ReparsePoint)
if ($isLink -or $present.GetSecurityDescriptorSddlForm('Owner') -notin 'O:BA', 'O:SY') {
    throw "$data is a link, or belongs to $($present.Owner). Remove it, and run this script again."
}
if (($present.GetSecurityDescriptorSddlForm('Access') -replace '^D:PAI', 'D:P') -ne $access) {
    [IO.Directory]::SetAccessControl($data, $security)
    Write-Output "Restricted $data to SYSTEM and Administrators"
}

if (-not (Test-Path $eventSource)) { [void](New-Item $eventSource) }
# For each number from 1 to 1000, this program of Windows has a message that shows the event's own text.
Set-ItemProperty $eventSource EventMessageFile '%SystemRoot%\System32\EventCreate.exe' -Type ExpandString
Set-ItemProperty $eventSource TypesSupported 7 -Type DWord

$exists = [bool](Get-Service $service -ErrorAction SilentlyContinue)
if ($exists -and -not ((Test-Current $agent) -and (Test-Current $settings))) { Stop-Service $service }
$needsRestart = -not (Test-Current $filter) -or -not (Test-Path $loadedMark)
[void](New-Item $programs -ItemType Directory -Force)
foreach ($file in $agent, $settings, $filter) { Update-File $file }

if (-not $exists) {
    [void](New-Service $service -BinaryPathName "`"$agent`" run" -DisplayName 'passquorum agent' -StartupType Automatic `
            -Description 'Keeps the password rules of this domain controller up to date.')
    Write-Output "Created the service $service"
}
Invoke-Sc failure $service reset= 86400 actions= restart/10000
Invoke-Sc failureflag $service 1
Start-Service $service

$packages = @((Get-ItemProperty $lsa).'Notification Packages' | Where-Object { $_ })
if ($package -notin $packages) {
    Set-ItemProperty $lsa 'Notification Packages' ([string[]]($packages + $package)) -Type MultiString
    Write-Output "Added $package to the notification packages"
}

if ((Get-ItemProperty $lsa).RunAsPPL -in 1, 2) {
    Write-Warning 'LSA protection is on. Windows loads the filter only if Microsoft has signed it. See controllers.md.'
}
if ($needsRestart) { Write-Warning 'Restart this controller. Windows loads the filter only when it starts.' }
