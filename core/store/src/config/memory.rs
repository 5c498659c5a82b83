//! How much memory this process may use, for the default of the quota.

/// The least of the machine's memory and the limits of the process and its control groups.
#[cfg(target_os = "linux")]
pub fn limit() -> Option<u64> {
    use rlimit::Resource;
    use std::fs::read_to_string;
    use std::path::{Path, PathBuf};

    let first_number = |file: PathBuf| -> Option<u64> {
        read_to_string(file).ok()?.split_whitespace().find_map(|word| word.parse().ok())
    };
    let of_machine = first_number("/proc/meminfo".into()).map(|kib| kib << 10);
    let of_process = [Resource::DATA, Resource::AS].into_iter().flat_map(Resource::get_soft);
    let groups = read_to_string("/proc/self/cgroup").unwrap_or_default();
    let own = groups.lines().find_map(|line| line.strip_prefix("0::/")).unwrap_or_default();
    let files = Path::new(own).ancestors().map(|group| group.join("memory.max"));
    let files = files.chain(["memory/memory.limit_in_bytes".into()]);
    let of_groups = files.filter_map(|file| first_number(Path::new("/sys/fs/cgroup").join(file)));
    of_groups.chain(of_process).chain(of_machine).min()
}

#[cfg(not(target_os = "linux"))]
pub fn limit() -> Option<u64> {
    None
}
