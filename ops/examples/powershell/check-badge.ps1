# The command of a custom activity: checks that a badge belongs to the user.
# -Badges names a CSV file with the columns Account and Badge.
param([Parameter(Mandatory)] [string] $Badges)

# Without this the script would continue after an error, and exit with 0.
$ErrorActionPreference = 'Stop'

$run = [Console]::In.ReadToEnd() | ConvertFrom-Json
$row = Import-Csv -LiteralPath $Badges |
    Where-Object { $_.Account -eq $run.user.sAMAccountName -and $_.Badge -eq $run.form.badge } |
    Select-Object -First 1

$response = if ($row) {
    @{ set = @{ badge = $row.Badge } }
} else {
    @{ refuse = 'This badge is not yours. Check its number, or call the helpdesk.' }
}
$response | ConvertTo-Json -Compress
