//! How much memory this process may have: that of the machine, or less if a control group says so.
//!
//! Source: Linux's proc_meminfo(5) and cgroups(7), and "Control Group v2" of its administrator's guide.

use std::fs;
use std::path::Path;

/// The bytes, as the system below `root` tells them; `None` where it does not.
pub(super) fn available(root: &Path) -> Option<u64> {
    let groups = fs::read_to_string(root.join("proc/self/cgroup")).unwrap_or_default();
    groups.lines().filter_map(|it| of_group(root, it)).chain(of_machine(root)).min()
}

fn of_machine(root: &Path) -> Option<u64> {
    let total = |file: &Path| {
        let text = fs::read_to_string(file).ok()?;
        let kibibytes = text.split_once("MemTotal:")?.1.split_whitespace().next()?;
        kibibytes.parse::<u64>().ok()?.checked_mul(1_024)
    };
    // The packaged services cannot see /proc/meminfo.
    total(&root.join("proc/meminfo")).or_else(|| {
        let nodes = fs::read_dir(root.join("sys/devices/system/node")).ok()?.flatten();
        nodes.filter_map(|it| total(&it.path().join("meminfo"))).reduce(u64::saturating_add)
    })
}

/// The least limit of the group in a line of `/proc/self/cgroup`, and of the groups above it.
fn of_group(root: &Path, line: &str) -> Option<u64> {
    let (controllers, group) = line.split_once(':')?.1.split_once(':')?;
    let (mount, files) = match controllers {
        "" => ("sys/fs/cgroup", &["memory.max", "memory.high"][..]),
        _ if controllers.split(',').any(|it| it == "memory") => {
            ("sys/fs/cgroup/memory", &["memory.limit_in_bytes"][..])
        }
        _ => return None,
    };
    let groups = Path::new(group.trim_start_matches('/')).ancestors();
    let files =
        groups.flat_map(|it| files.iter().map(move |file| root.join(mount).join(it).join(file)));
    files.filter_map(|it| fs::read_to_string(it).ok()?.trim().parse().ok()).min()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(files: &[(&str, &str)], expected: Option<u64>) {
        let root = tempfile::tempdir().unwrap();
        for (path, text) in files {
            let path = root.path().join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        assert_eq!(available(root.path()), expected, "{files:?}");
    }

    #[test]
    fn the_least_of_the_machine_and_of_every_group_above_the_process_counts() {
        let machine = ("proc/meminfo", "MemTotal:        8000 kB\nMemFree: 1 kB\n");
        let unit = ("proc/self/cgroup", "0::/system.slice/quorate.service\n");
        let unlimited = ("sys/fs/cgroup/system.slice/quorate.service/memory.max", "max\n");
        check(&[], None);
        check(&[machine, unit, unlimited], Some(8_192_000));
        let slice = ("sys/fs/cgroup/system.slice/memory.high", "5000\n");
        check(&[machine, unit, unlimited, slice], Some(5_000));
        let container = ("proc/self/cgroup", "0::/\n");
        check(&[machine, container, ("sys/fs/cgroup/memory.max", "7000\n")], Some(7_000));
        let first = ("proc/self/cgroup", "5:cpu:/a\n4:memory:/docker/b\n");
        let limit = "sys/fs/cgroup/memory/memory.limit_in_bytes";
        check(&[machine, first, (limit, "6000\n")], Some(6_000));
        check(&[machine, first, (limit, "9223372036854771712\n")], Some(8_192_000));
        let nodes = ["0", "1"].map(|it| format!("sys/devices/system/node/node{it}/meminfo"));
        check(&[0, 1].map(|it| (nodes[it].as_str(), "Node 0 MemTotal:  3 kB\n")), Some(6_144));
    }
}
