//! The fuzz target for what RPC servers send. Built for tests and under `cfg(fuzzing)` only; it takes any bytes, and a
//! finding is a panic.

use crate::{
    NtlmCredentials, RpcError, SamrClient, ValidationStatus, endpoint_mapper, find_port, validation,
};
use std::pin::pin;
use std::task::{Context, Poll, Waker};

/// All that an endpoint mapper or SAMR sends on a connection, and the results of each call alone. Without the
/// session key no server gets a verdict through.
pub fn rpc_answers(data: &[u8]) {
    drop(port_from(data));
    assert!(verdicts_from(data, *b"not known to the fuzzer.", 1).is_err());
    drop(endpoint_mapper::parse_port(data));
    drop(validation::parse_status(data));
}

fn port_from(responses: &[u8]) -> Result<u16, RpcError> {
    poll_once(find_port(tokio::io::join(responses, Vec::new())))
}

fn verdicts_from(
    responses: &[u8],
    random: [u8; 24],
    calls: usize,
) -> Result<Vec<ValidationStatus>, RpcError> {
    poll_once(async {
        let account = NtlmCredentials { domain: "CORP", user: "svc-sspr", password: "any" };
        let mut samr =
            SamrClient::bind(tokio::io::join(responses, Vec::new()), "dc1", account, random).await?;
        let mut verdicts = Vec::new();
        for _ in 0..calls {
            verdicts.push(samr.validate("a", "b").await?);
        }
        Ok(verdicts)
    })
}

fn poll_once<T>(future: impl Future<Output = T>) -> T {
    match pin!(future).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(result) => result,
        Poll::Pending => unreachable!("bytes in memory are always ready"),
    }
}

#[cfg(test)]
#[path = "../../../tests/fuzz/replay.rs"]
mod replay;

#[cfg(test)]
mod tests {
    use super::replay::replay;
    use super::*;
    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::sample::{Index, select};
    use proptest::test_runner::RngSeed;
    use std::assert_matches;

    /// What Samba sent to this client. The second has the answer to a binding, and two verdicts.
    const MAPPER: &[u8] = include_bytes!("../../../tests/fuzz/corpus/rpc_answers/samba-endpoint-mapper");
    const SAMR: &[u8] = include_bytes!("../../../tests/fuzz/corpus/rpc_answers/samba-two-verdicts");
    /// The random value of that binding, which has the session key.
    const RECORDED: [u8; 24] = [7; 24];

    /// Splits off the first packet.
    fn first(packets: &[u8]) -> (&[u8], &[u8]) {
        packets.split_at(u16::from_le_bytes([packets[8], packets[9]]).into())
    }

    #[test]
    fn every_input_of_rpc_answers_passes() {
        replay("rpc_answers", rpc_answers, Vec::new());
    }

    #[test]
    fn recorded_answers_are_read_and_each_truncation_is_an_error() {
        assert!((49152..=49252).contains(&port_from(MAPPER).unwrap()));
        assert_eq!(
            verdicts_from(SAMR, RECORDED, 2).unwrap(),
            [ValidationStatus::Accepted, ValidationStatus::Other(6)]
        );
        assert!((0..MAPPER.len()).all(|end| port_from(&MAPPER[..end]).is_err()));
        assert!((0..SAMR.len()).all(|end| verdicts_from(&SAMR[..end], RECORDED, 2).is_err()));
    }

    #[test]
    fn a_changed_bit_in_a_verdicts_packet_is_noticed() {
        for bit in 8 * first(SAMR).0.len()..8 * SAMR.len() {
            let mut changed = SAMR.to_vec();
            changed[bit / 8] ^= 1 << (bit % 8);
            assert!(verdicts_from(&changed, RECORDED, 2).is_err(), "bit {bit}");
        }
    }

    #[test]
    fn a_repeated_or_unsigned_verdict_is_refused() {
        let (binding, verdicts) = first(SAMR);
        let mut again = first(verdicts).0.to_vec();
        again[12] += 1;
        let repeated = [binding, first(verdicts).0, &again].concat();
        assert_matches!(verdicts_from(&repeated, RECORDED, 2), Err(RpcError::BadSignature));

        let header = [5, 0, 2, 3, 0x10, 0, 0, 0, 84, 0, 0, 0, 2, 0, 0, 0];
        let unsigned = [binding, &header, &[0; 8], &[0, 0, 2, 0, 3], &[0; 55]].concat();
        assert_matches!(verdicts_from(&unsigned, RECORDED, 1), Err(RpcError::BadSignature));
    }

    #[test]
    fn a_binding_below_packet_privacy_is_refused() {
        let token = usize::from(u16::from_le_bytes([SAMR[10], SAMR[11]]));
        let mut signed_only = SAMR.to_vec();
        signed_only[first(SAMR).0.len() - token - 7] = 5;
        assert_matches!(verdicts_from(&signed_only, RECORDED, 0), Err(RpcError::Downgrade("packet privacy")));
    }

    proptest! {
        #![proptest_config(ProptestConfig {
            cases: 2000,
            rng_seed: RngSeed::Fixed(67),
            failure_persistence: None,
            ..ProptestConfig::default()
        })]

        #[test]
        fn arbitrary_bytes_after_any_part_of_a_real_answer_do_not_panic(
            real in select(vec![MAPPER, SAMR]),
            end: Index,
            bytes in vec(any::<u8>(), 0..400),
        ) {
            rpc_answers(&[&real[..end.index(real.len())], &bytes].concat());
        }
    }
}
