//! The memory allocator of the program. To use it, a program needs only `use passquorum_allocator as _;`.

use mimalloc::MiMalloc;
use zeroizing_alloc::ZeroAlloc;

/// Overwrites freed memory: passwords pass through buffers of the TLS and HTTP libraries, which free them without
/// clearing them. mimalloc handles the large, short-lived entries of the log well, while the system's allocator would
/// clean up all its free memory each time.
#[global_allocator]
static ALLOCATOR: ZeroAlloc<MiMalloc> = ZeroAlloc(MiMalloc);

#[cfg(test)]
mod tests {
    use std::fs::File;
    use std::os::unix::fs::FileExt as _;

    const SECRET: &[u8] = b"a password on its way through a buffer";

    /// Reads the memory at an address of this process, also when it is free.
    fn memory_at(address: usize) -> [u8; SECRET.len()] {
        // The result is on the stack, since an allocation could reuse the examined memory.
        let mut bytes = [0; SECRET.len()];
        File::open("/proc/self/mem").unwrap().read_exact_at(&mut bytes, address as u64).unwrap();
        bytes
    }

    #[test]
    fn memory_is_cleared_when_a_buffer_is_freed_or_moved() {
        let mut buffer = Vec::with_capacity(SECRET.len());
        buffer.extend_from_slice(SECRET);
        let first = buffer.as_ptr().addr();
        assert_eq!(memory_at(first), SECRET);
        buffer.reserve_exact(10 * SECRET.len());
        let second = buffer.as_ptr().addr();
        assert_ne!(first, second, "the buffer had to move");
        assert_ne!(memory_at(first), SECRET);
        assert_eq!(memory_at(second), SECRET);
        drop(buffer);
        assert_ne!(memory_at(second), SECRET);
    }
}
