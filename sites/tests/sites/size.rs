//! The long tests have a small size for the suite `quick`, and their full size in the suite `full-size`.

pub(crate) fn is_full_size() -> bool {
    std::env::var_os("PASSQUORUM_FULL_SIZE").is_some()
}

pub(crate) fn size(small: usize, full: usize) -> usize {
    if is_full_size() { full } else { small }
}

/// Says of each cell of a matrix in turn whether to play it: one in `stride` at the small size, and all at the full size.
pub(crate) fn sample(stride: usize) -> impl FnMut() -> bool {
    let mut cells = (0..size(stride, 1)).cycle();
    move || cells.next() == Some(0)
}
