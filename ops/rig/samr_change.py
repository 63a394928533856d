"""Changes a user's password as Ctrl+Alt+Del does, by SamrUnicodeChangePasswordUser2 (MS-SAMR 3.1.5.10.3).

    /usr/bin/python3 samr_change.py SMB.CONF ADDRESS USER

Reads the old and the new password from standard input, one on each line. A failure prints its NTSTATUS.
Samba's own tools make the newer call, SamrUnicodeChangePasswordUser4, whose key takes up to a second to derive.
"""

import os
import sys

from samba import NTSTATUSError
from samba.credentials import DONT_USE_KERBEROS, Credentials
from samba.crypto import arcfour_crypt_blob, des_crypt_blob_16, md4_hash_blob
from samba.dcerpc import lsa, samr
from samba.param import LoadParm

settings_file, address, user = sys.argv[1:]
old, new = sys.stdin.buffer.read().decode().split("\n")[:2]

settings = LoadParm()
settings.load(settings_file)
credentials = Credentials()
credentials.guess(settings)
credentials.set_kerberos_state(DONT_USE_KERBEROS)
credentials.set_username(user)
credentials.set_password(old)

encoded = new.encode("utf-16-le")
old_hash, new_hash = md4_hash_blob(old.encode("utf-16-le")), md4_hash_blob(encoded)
padded = os.urandom(512 - len(encoded)) + encoded + len(encoded).to_bytes(4, "little")
password, proof = samr.CryptPassword(), samr.Password()
password.data = list(arcfour_crypt_blob(padded, old_hash))
proof.hash = list(des_crypt_blob_16(old_hash, new_hash[:14]))

try:
    server = samr.samr(f"ncacn_ip_tcp:{address}[seal]", settings, credentials)
    server.ChangePasswordUser2(lsa.String(address), lsa.String(user), password, proof, 0, None, None)
except NTSTATUSError as error:
    sys.exit(f"NTSTATUS {error.args[0] & 0xFFFFFFFF:#010x}: {error.args[1]}")
