//! The allocator of `quorate` and its settings. They are part of the source, so every way to build the program has them.

#[global_allocator]
static ALLOCATOR: tikv_jemallocator::Jemalloc = tikv_jemallocator::Jemalloc;

/// Threads share one arena, and free memory returns to the system within half a second: a long run stays near what it
/// holds. Source: jemalloc(3), "Tuning"; `malloc_conf` points to a C string.
#[expect(unsafe_code, reason = "exporting a symbol counts as unsafe; there is no unsafe block")]
#[unsafe(export_name = "_rjem_malloc_conf")]
static SETTINGS: &u8 = &c"narenas:1,dirty_decay_ms:500,muzzy_decay_ms:0".to_bytes_with_nul()[0];
