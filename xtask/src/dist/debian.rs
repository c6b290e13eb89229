//! A Debian package: its tree is laid out here, and Debian's own `dpkg-shlibdeps` and `dpkg-deb` do the rest.

use std::error::Error;
use std::fs::{self, File, Permissions};
use std::io::Write;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, UNIX_EPOCH};

use flate2::Compression;
use flate2::write::GzEncoder;
use jiff::Timestamp;

use super::crates::Crates;
use super::{Dist, Package, VERSION, below, output};
use crate::Outcome;

/// The files of `packaging/` in the package `quorate`, and where they go.
const FILES: [(&str, &str); 11] = [
    ("debian/default", "etc/default/quorate"),
    ("monitoring/alerts.yml", "usr/share/quorate/monitoring/alerts.yml"),
    ("monitoring/dashboard.json", "usr/share/quorate/monitoring/dashboard.json"),
    ("systemd/quorate-run.service", "lib/systemd/system/quorate-run.service"),
    ("systemd/quorate-run.timer", "lib/systemd/system/quorate-run.timer"),
    ("systemd/quorate-serve.service", "lib/systemd/system/quorate-serve.service"),
    ("systemd/quorate-scheduler.service", "lib/systemd/system/quorate-scheduler.service"),
    ("systemd/quorate-worker.service", "lib/systemd/system/quorate-worker.service"),
    ("systemd/sandbox.conf", "lib/systemd/system/quorate-.service.d/10-sandbox.conf"),
    ("systemd/sysusers.conf", "usr/lib/sysusers.d/quorate.conf"),
    ("systemd/tmpfiles.conf", "usr/lib/tmpfiles.d/quorate.conf"),
];

/// Each shell, and where it looks for completions.
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "usr/share/bash-completion/completions/quorate"),
    ("fish", "usr/share/fish/vendor_completions.d/quorate.fish"),
    ("zsh", "usr/share/zsh/vendor-completions/_quorate"),
];

const MANUALS: &str = "usr/share/man/man1";

/// The section of the other programs' pages; `quorate-witness.1` is the page of the command `quorate witness`.
const SECTION: &str = "1quorate";

/// The tree of a package.
struct Tree(PathBuf);

impl Tree {
    /// Writes a file; one whose name ends in `.gz` is compressed.
    fn put(&self, name: &str, bytes: impl AsRef<[u8]>) -> Outcome {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().ok_or("a file needs a folder")?)?;
        if path.extension().is_none_or(|it| it != "gz") {
            return Ok(fs::write(path, bytes)?);
        }
        let mut packed = GzEncoder::new(File::create(path)?, Compression::best());
        packed.write_all(bytes.as_ref())?;
        packed.finish()?;
        Ok(())
    }

    /// Gives everything its mode and one time, whatever the umask and the clock.
    fn normalise(&self, epoch: i64) -> Outcome {
        let time = UNIX_EPOCH + Duration::from_secs(epoch.try_into()?);
        let is_script =
            |it: &Path| ["postinst", "prerm", "postrm"].iter().any(|own| it.ends_with(own));
        for path in below(&self.0)?.iter().chain([&self.0]) {
            let runs = path.is_dir() || path.starts_with(self.0.join("usr/bin")) || is_script(path);
            fs::set_permissions(path, Permissions::from_mode(if runs { 0o755 } else { 0o644 }))?;
            File::open(path)?.set_modified(time)?;
        }
        Ok(())
    }
}

pub(super) fn write(dist: &Dist<'_>, package: &Package, crates: &Crates) -> Outcome {
    let scratch = tempfile::tempdir()?;
    let tree = Tree(scratch.path().join("debian").join(package.name));
    for program in package.programs {
        let path = dist.programs.join(program.name);
        tree.put(&format!("usr/bin/{}", program.name), fs::read(&path)?)?;
        if program.name == "quorate" {
            add_service(dist, &tree, &scratch.path().join("manuals"))?;
        } else {
            let help = output(Command::new(path).arg("--help"))?;
            tree.put(
                &format!("{MANUALS}/{}.{SECTION}.gz", program.name),
                manual(program.name, &help),
            )?;
        }
    }
    let maintainer = maintainer(dist.root)?;
    add_papers(dist, &tree, (package.name, &maintainer), crates)?;
    let files: Vec<PathBuf> = below(&tree.0)?.into_iter().filter(|it| it.is_file()).collect();
    let names = files.iter().filter_map(|it| it.strip_prefix(&tree.0).ok());
    let names = names.filter(|it| !it.starts_with("etc"));
    let sums = output(Command::new("md5sum").args(names).current_dir(&tree.0))?;
    tree.put("DEBIAN/md5sums", sums)?;
    let size: u64 =
        files.iter().flat_map(|it| it.metadata()).map(|it| it.len().div_ceil(1024)).sum();
    let architecture = output(Command::new("dpkg").arg("--print-architecture"))?.trim().to_owned();
    let values = [
        ("{version}", VERSION.to_owned()),
        ("{architecture}", architecture.clone()),
        ("{maintainer}", maintainer),
        ("{size}", size.to_string()),
        ("{libraries}", libraries(&tree, scratch.path())?),
    ];
    let own = dist.root.join("packaging/debian").join(package.name);
    for path in below(&own)? {
        let text =
            values.iter().fold(fs::read_to_string(&path)?, |text, it| text.replace(it.0, &it.1));
        tree.put(&format!("DEBIAN/{}", path.strip_prefix(&own)?.display()), text)?;
    }
    tree.normalise(dist.epoch)?;
    let compression = if dist.is_fast { ["-Zgzip", "-z1"] } else { ["-Zxz", "-z6"] };
    let mut pack = Command::new("dpkg-deb");
    pack.args(["--root-owner-group", "--threads-max=1"])
        .args(compression)
        .arg("--build")
        .arg(&tree.0);
    pack.arg(dist.to.join(format!("{}_{VERSION}_{architecture}.deb", package.name)));
    output(pack.env("SOURCE_DATE_EPOCH", dist.epoch.to_string())).map(drop)
}

/// Adds what belongs to the program `quorate`: units, monitoring, completions, manual pages and manuals.
fn add_service(dist: &Dist<'_>, tree: &Tree, manuals: &Path) -> Outcome {
    for (from, to) in FILES {
        tree.put(to, fs::read(dist.root.join("packaging").join(from))?)?;
    }
    let quorate = || Command::new(dist.programs.join("quorate"));
    for (shell, to) in COMPLETIONS {
        tree.put(to, output(quorate().args(["completion", shell]))?)?;
    }
    output(quorate().arg("man").arg(manuals))?;
    for page in below(manuals)? {
        let name = page.strip_prefix(manuals)?.display();
        tree.put(&format!("{MANUALS}/{name}.gz"), fs::read(&page)?)?;
    }
    // The folder `docs` is left out of each path, and so of each link.
    let is_manual = |file: &&PathBuf| file.extension().is_some_and(|it| it == "md" || it == "svg");
    for page in crate::book::linked_files(dist.root)?.iter().filter(is_manual) {
        let text = fs::read_to_string(dist.root.join(page))?;
        let (name, text) = match page.strip_prefix("docs") {
            Ok(name) => (name, text.replace("../crates/", "crates/")),
            Err(_) if page.starts_with("crates") => {
                (page.as_path(), text.replace("../docs/", "../"))
            }
            Err(_) => continue,
        };
        tree.put(&format!("usr/share/doc/quorate/{}", name.display()), text)?;
    }
    Ok(())
}

/// Adds the copyright, the changelog and the licences of dependencies.
fn add_papers(
    dist: &Dist<'_>,
    tree: &Tree,
    (name, maintainer): (&str, &str),
    crates: &Crates,
) -> Outcome {
    let put = |file: &str, text: String| tree.put(&format!("usr/share/doc/{name}/{file}"), text);
    let time = Timestamp::from_second(dist.epoch)?;
    let (year, date) = (time.strftime("%Y"), time.strftime("%a, %d %b %Y %H:%M:%S +0000"));
    let mut copyright = format!(
        "Copyright {year} the authors of Quorate.\n\nQuorate is under the Apache License, version 2.0: \
         /usr/share/common-licenses/Apache-2.0.\nthird-party.gz has the licences of the libraries in it.\n"
    );
    if crates.all.keys().any(|it| it.0 == "quorate-reference") {
        copyright += &format!("\n{}", dist.attribution()?);
    }
    put("copyright", copyright)?;
    put("third-party.gz", crates.notices()?)?;
    put("NEWS.gz", fs::read_to_string(dist.root.join("CHANGELOG.md"))?)?;
    let change = "NEWS.gz lists the changes.";
    put(
        "changelog.gz",
        format!(
            "{name} ({VERSION}) stable; urgency=medium\n\n  * {change}\n\n -- {maintainer}  {date}\n"
        ),
    )
}

/// Whom Debian's own variables name, or else the author of the commit.
fn maintainer(root: &Path) -> Result<String, Box<dyn Error>> {
    if let (Ok(name), Ok(address)) = (std::env::var("DEBFULLNAME"), std::env::var("DEBEMAIL")) {
        return Ok(format!("{name} <{address}>"));
    }
    let mut git = Command::new("git");
    Ok(output(git.args(["log", "-1", "--format=%an <%ae>"]).current_dir(root))?.trim().to_owned())
}

/// The packages of the shared libraries that the programs need.
fn libraries(tree: &Tree, scratch: &Path) -> Result<String, Box<dyn Error>> {
    // It insists on being run in a source package.
    fs::write(scratch.join("debian/control"), "")?;
    let mut ask = Command::new("dpkg-shlibdeps");
    let said = output(ask.arg("-O").args(below(&tree.0.join("usr/bin"))?).current_dir(scratch))?;
    Ok(said.trim().strip_prefix("shlibs:Depends=").ok_or("no libraries were found")?.to_owned())
}

/// The manual page of a program that has only its `--help`.
fn manual(name: &str, help: &str) -> String {
    let help = help.replace('\\', "\\e").replace('-', "\\-");
    let (summary, rest) = help.split_once('\n').unwrap_or_default();
    let rest = rest.trim().replace('\n', "\n\\&");
    format!(
        ".TH {name} {SECTION} \"\" \"{name} {VERSION}\"\n.SH NAME\n{name} \\- {summary}\n.SH SYNOPSIS\n.nf\n{rest}\n.fi\n"
    )
}
