#!/usr/bin/python3
"""The realm's side of offline reset, written from the protocol and without the project's code.

    realm.py                                                         prints the realm's public key
    realm.py COMPUTER-GUID COMPUTER-KEY USER-GUID CHALLENGE PASSWORD  prints the response
"""

import base64
import hmac
import sys
from uuid import UUID

from argon2.low_level import Type, hash_secret_raw
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

own = X25519PrivateKey.from_private_bytes(bytes(range(32)))
public = own.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)
if len(sys.argv) == 1:
    print(base64.urlsafe_b64encode(public).decode().rstrip("="))
    sys.exit()

computer, theirs, user, challenge, password = sys.argv[1:]
theirs = base64.urlsafe_b64decode(theirs + "=")
extracted = hmac.digest(b"passquorum offline reset 1", own.exchange(X25519PublicKey.from_public_bytes(theirs)), "sha256")
key = hmac.digest(extracted, UUID(computer).bytes + theirs + public + b"\1", "sha256")


def mac(label, more=b""):
    return hmac.digest(key, label + b"\0" + challenge.encode() + UUID(user).bytes + more, "sha256")


def letters(digest, count):
    return [int.from_bytes(digest, "big") >> (251 - 5 * place) & 31 for place in range(count)]


slow = hash_secret_raw(password.encode(), mac(b"salt"), 2, 19456, 1, 32, Type.ID)
values, check = letters(mac(b"user"), 4) + letters(mac(b"password", slow), 7), 0
for value in values + [0]:
    check = (check << 1 ^ (0b100101 if check & 16 else 0)) ^ value
print("".join("0123456789ABCDEFGHJKMNPQRSTVWXYZ"[value] for value in values + [check]))
