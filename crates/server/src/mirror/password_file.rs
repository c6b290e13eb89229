//! The password file of libpq, with lines of the form `host:port:database:user:password`.
//!
//! The first line that matches counts. A field `*` matches anything, and a backslash protects the next character.
//! A file to which the group or others have any access is ignored.
//! Source: PostgreSQL's manual, libpq, "The Password File".

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use nix::unistd::{Uid, User};
use tokio_postgres::Config;
use tokio_postgres::config::Host;

use super::variables::SOCKET_FOLDER;

const DEFAULT_PORT: u16 = 5432;

/// The permissions of the group and of others.
const NOT_OF_OWNER: u32 = 0o077;

/// Takes a missing password from the `named` file, or else from `~/.pgpass`. Returns why a file was ignored, if one was.
///
/// # Errors
/// The file has different passwords for the hosts of one address: the driver would send one password to all of them.
pub(super) fn fill(config: &mut Config, named: Option<PathBuf>) -> Result<Option<String>, String> {
    if config.get_password().is_some_and(|password| !password.is_empty()) {
        return Ok(None);
    }
    let path = named.or_else(|| std::env::home_dir().map(|home| home.join(".pgpass")));
    let Some(path) = path.filter(|path| path.exists()) else { return Ok(None) };
    let lines = match read(&path) {
        Ok(lines) => lines,
        Err(reason) => {
            return Ok(Some(format!("the password file {} was ignored: {reason}", path.display())));
        }
    };
    let mut passwords: Vec<Option<Vec<u8>>> =
        logins(config).iter().map(|login| find(&lines, login)).collect();
    passwords.dedup();
    if passwords.len() > 1 {
        let file = path.display();
        return Err(format!("{file} must have the same password for all hosts of the address"));
    }
    if let Some(password) = passwords.pop().flatten() {
        config.password(password);
    }
    Ok(None)
}

fn read(path: &Path) -> Result<Vec<u8>, String> {
    let metadata = fs::metadata(path).map_err(|cause| cause.to_string())?;
    if !metadata.is_file() {
        return Err("it is not a plain file".to_owned());
    }
    if metadata.permissions().mode() & NOT_OF_OWNER != 0 {
        return Err("others have access to it; run chmod 0600 on it".to_owned());
    }
    fs::read(path).map_err(|cause| cause.to_string())
}

/// For each host, what the first four fields of a line must match.
fn logins(config: &Config) -> Vec<[String; 4]> {
    let of_process = || User::from_uid(Uid::current()).ok().flatten().map(|user| user.name);
    let user = config.get_user().map(str::to_owned).or_else(of_process).unwrap_or_default();
    let database = config.get_dbname().unwrap_or(&user);
    let ports = config.get_ports();
    let login = |(index, host): (usize, &Host)| {
        let host = match host {
            Host::Tcp(name) => name.clone(),
            Host::Unix(folder) if folder == Path::new(SOCKET_FOLDER) => "localhost".to_owned(),
            Host::Unix(folder) => folder.to_string_lossy().into_owned(),
        };
        let port = ports.get(index).or(ports.first()).copied().unwrap_or(DEFAULT_PORT);
        [host, port.to_string(), database.to_owned(), user.clone()]
    };
    config.get_hosts().iter().enumerate().map(login).collect()
}

/// The password of the first line that matches.
fn find(lines: &[u8], login: &[String; 4]) -> Option<Vec<u8>> {
    let lines = lines.split(|byte| *byte == b'\n');
    lines.filter(|line| !line.starts_with(b"#")).find_map(|line| {
        let mut rest = line.strip_suffix(b"\r").unwrap_or(line);
        for wanted in login {
            let (text, after) = field(rest);
            if !rest.starts_with(b"*:") && text != wanted.as_bytes() {
                return None;
            }
            rest = after?;
        }
        Some(field(rest).0)
    })
}

/// The first field without its escapes, and what follows its colon if it has one.
fn field(mut line: &[u8]) -> (Vec<u8>, Option<&[u8]>) {
    let mut text = Vec::new();
    loop {
        match line {
            [] => return (text, None),
            [b':', rest @ ..] => return (text, Some(rest)),
            [b'\\', byte, rest @ ..] | [byte, rest @ ..] => {
                text.push(*byte);
                line = rest;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINES: &str = "#db:*:*:*:comment\n\
        db:5432:copy:ada:first\r\n\
        db:*:*:ada:a\\:b\\\\c:ignored\n\
        \\*:*:*:*:star\n\
        \\:\\:1:*:*:*:six\n\
        localhost:*:bo:bo:near\n\
        short:*:*:ada\n";

    /// The password for an address, and what is said of a file with these permissions.
    fn filled(address: &str, mode: u32) -> (String, Result<Option<String>, String>) {
        let file = tempfile::NamedTempFile::new().unwrap();
        fs::write(file.path(), LINES).unwrap();
        fs::set_permissions(file.path(), fs::Permissions::from_mode(mode)).unwrap();
        let mut config: Config = address.parse().unwrap();
        let said = fill(&mut config, Some(file.path().to_owned()));
        (String::from_utf8_lossy(config.get_password().unwrap_or_default()).into_owned(), said)
    }

    #[test]
    fn the_first_line_that_matches_gives_the_password() {
        for (address, password) in [
            ("host=db user=ada dbname=copy", "first"),
            ("host=db user=ada dbname=copy password=given", "given"),
            ("host=db user=ada dbname=copy port=6000", r"a:b\c"),
            ("host=db user=bo", ""),
            ("host=::1 user=bo", "six"),
            ("host=/var/run/postgresql user=bo", "near"),
            ("host=/elsewhere user=bo", ""),
            ("host=short user=ada", ""),
        ] {
            assert_eq!(filled(address, 0o600), (password.to_owned(), Ok(None)), "{address}");
        }
    }

    #[test]
    fn no_password_comes_from_an_open_file_or_goes_to_another_host() {
        let (password, said) = filled("host=db user=ada", 0o640);
        assert!(password.is_empty() && said.unwrap().unwrap().contains("chmod 0600"));
        let (password, said) = filled("host=db,other user=ada", 0o600);
        assert!(password.is_empty() && said.is_err());
    }
}
