//! Tests StartTLS with a server that refuses it.

use crate::connections::{BASE, open, settings};
use crate::fake_controller::result;
use passquorum_domain::directory::DirectoryKind;
use passquorum_domain::ports::DirectoryErrorKind;
use std::net::Ipv4Addr;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpListener;

#[tokio::test]
async fn a_server_that_refuses_start_tls_gets_no_password() {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
    let url = format!("ldap://{}", listener.local_addr().unwrap());
    let authority = rcgen::generate_simple_self_signed(["any".to_owned()]).unwrap().cert.pem();
    let directory = open(&settings(DirectoryKind::Openldap, url, authority, format!("uid=svc,{BASE}")));
    let refusing = async {
        let (mut stream, _) = listener.accept().await.unwrap();
        stream.write_all(&result(1, 0x78, 2, None)).await.unwrap();
        let mut received = Vec::new();
        stream.read_to_end(&mut received).await.unwrap();
        received
    };
    let (checked, received) = tokio::join!(directory.check_connection(), refusing);
    assert_eq!(checked.unwrap_err().reason, DirectoryErrorKind::NoStartTls);
    assert_eq!(received, b"\x30\x1d\x02\x01\x01\x77\x18\x80\x161.3.6.1.4.1.1466.20037");
}
