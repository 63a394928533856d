//! The delay that hides how long a step took.

use passquorum_sites_engine::app::round_up_to_grid;
use std::time::Duration;

#[test]
fn an_answer_waits_for_the_next_line_of_the_grid() {
    let ms = Duration::from_millis;
    assert_eq!(round_up_to_grid(ms(3), ms(250)), Some(ms(250)));
    assert_eq!(round_up_to_grid(ms(251), ms(250)), Some(ms(500)));
    assert_eq!(round_up_to_grid(ms(3), ms(0)), None);
}
