# Reminds a user at a console to register for password self-service. A slow network must not hold up the logon.
case $-:$(tty 2>/dev/null) in
    *i*:/dev/tty*) timeout 3 /usr/bin/passquorum-client remind 2>/dev/null || true ;;
esac
