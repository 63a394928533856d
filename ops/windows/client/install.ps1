# Installs or upgrades the client on a computer. It takes the programs from its own folder, and changes only what
# differs. So it can be a startup script in a Group Policy object.

#Requires -Version 5.1
#Requires -RunAsAdministrator
$ErrorActionPreference = 'Stop'

$name = 'passquorum-client'
$programs = Join-Path $env:ProgramFiles $name
$program = Join-Path $programs 'passquorum-windows-client.exe'
$library = Join-Path $programs 'passquorum_provider.dll'
$windows = 'HKLM:\SOFTWARE\Microsoft\Windows\CurrentVersion'
$emulation = 'HKLM:\SOFTWARE\Microsoft\Internet Explorer\Main\FeatureControl\FEATURE_BROWSER_EMULATION'
# The filter comes last: it hides a provider only when ours is there.
$classes = [ordered]@{
    '{7b0f6c52-3d1e-4a8b-9c47-51e2a6d0f301}' = 'Credential Providers'
    '{7b0f6c52-3d1e-4a8b-9c47-51e2a6d0f302}' = 'Credential Providers'
    '{7b0f6c52-3d1e-4a8b-9c47-51e2a6d0f303}' = 'Credential Provider Filters'
}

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

function Set-Value($key, $value, $data, $type = 'String') {
    if (-not (Test-Path $key)) { [void](New-Item $key -Force) }
    Set-ItemProperty $key $value $data -Type $type
}

if ($env:PROCESSOR_ARCHITECTURE -ne 'AMD64') { throw 'The client needs Windows for x64, and the 64-bit PowerShell.' }
foreach ($file in $program, $library) {
    if (-not (Test-Path (Get-Source $file))) { throw "$(Get-Source $file) is missing. See windows-client.md." }
}

$task = Get-ScheduledTask $name -ErrorAction SilentlyContinue
if ($task -and -not (Test-Current $program)) { Stop-ScheduledTask $name }
[void](New-Item $programs -ItemType Directory -Force)
foreach ($file in $program, $library) { Update-File $file }

# Without this the web browser control draws pages as Internet Explorer 7 did.
Set-Value $emulation (Split-Path $program -Leaf) 11001 DWord
Set-Value "$windows\Run" $name "`"$program`" remind"
foreach ($class in $classes.Keys) {
    Set-Value "HKLM:\SOFTWARE\Classes\CLSID\$class\InprocServer32" '(default)' $library
    Set-Value "HKLM:\SOFTWARE\Classes\CLSID\$class\InprocServer32" ThreadingModel Apartment
    Set-Value "$windows\Authentication\$($classes[$class])\$class" '(default)' $name
}

if (-not $task) {
    # The program repeats its work itself. The second trigger starts it again if it has ended.
    $triggers = (New-ScheduledTaskTrigger -AtStartup),
        (New-ScheduledTaskTrigger -Once -At (Get-Date) -RepetitionInterval (New-TimeSpan -Hours 1))
    $settings = New-ScheduledTaskSettingsSet -AllowStartIfOnBatteries -DontStopIfGoingOnBatteries `
        -ExecutionTimeLimit ([TimeSpan]::Zero) -MultipleInstances IgnoreNew
    [void](Register-ScheduledTask $name -Trigger $triggers -Settings $settings `
            -Action (New-ScheduledTaskAction -Execute $program -Argument run) `
            -Principal (New-ScheduledTaskPrincipal -UserId 'S-1-5-18' -LogonType ServiceAccount))
    Write-Output "Created the scheduled task $name"
}
Start-ScheduledTask $name

# The program creates its folder in ProgramData, and refuses one that a user has prepared.
$refusal = & $program status | Select-String '^offline reset: not known: (.*)'
if ($refusal) { throw $refusal.Matches[0].Groups[1].Value }
