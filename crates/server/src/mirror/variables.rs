//! The variables of libpq that say where to connect and as whom. Each gives only what the address leaves out.
//!
//! Source: PostgreSQL's manual, libpq, "Environment Variables".

use std::collections::BTreeMap;
use std::str::FromStr;

use tokio_postgres::Config;

/// The folder of the server's socket on Debian and Red Hat, which is used if no host is given.
pub(super) const SOCKET_FOLDER: &str = "/var/run/postgresql";

/// The environment, by name.
pub(super) type Variables = BTreeMap<String, String>;

/// Completes the settings of an address.
pub(super) fn fill(config: &mut Config, variables: &Variables) -> Result<(), String> {
    if config.get_hostaddrs().is_empty() {
        for address in list(variables, "PGHOSTADDR")? {
            config.hostaddr(address);
        }
    }
    if config.get_hosts().is_empty() {
        let mut hosts: Vec<String> = list(variables, "PGHOST")?;
        if hosts.is_empty() {
            // TLS needs a name.
            hosts.extend(config.get_hostaddrs().iter().map(ToString::to_string));
        }
        if hosts.is_empty() {
            hosts.push(SOCKET_FOLDER.to_owned());
        }
        for host in hosts {
            config.host(host);
        }
    }
    if config.get_ports().is_empty() {
        for port in list(variables, "PGPORT")? {
            config.port(port);
        }
    }
    if config.get_user().is_none_or(str::is_empty)
        && let Some(user) = value(variables, "PGUSER")
    {
        config.user(user);
    }
    if config.get_dbname().is_none_or(str::is_empty)
        && let Some(database) = value(variables, "PGDATABASE")
    {
        config.dbname(database);
    }
    if config.get_password().is_none_or(<[u8]>::is_empty)
        && let Some(password) = value(variables, "PGPASSWORD")
    {
        config.password(password);
    }
    Ok(())
}

/// Writes `PGPORT` into a URL that has one host and no port, where the driver would put 5432.
pub(super) fn add_port_to_url(url: &mut String, variables: &Variables) -> Result<(), String> {
    let Some(scheme) = url.find("://") else { return Ok(()) };
    let start = url.find('@').map_or(scheme + "://".len(), |login| login + 1);
    let end = url[start..].find(['/', '?']).map_or(url.len(), |length| start + length);
    let host = &url[start..end];
    // An IPv6 address has colons between its brackets.
    let has_port = host.contains(':') && !host.ends_with(']');
    if host.is_empty() || host.contains(',') || has_port {
        return Ok(());
    }
    match list::<u16>(variables, "PGPORT")?.as_slice() {
        [] => {}
        [port] => url.insert_str(end, &format!(":{port}")),
        _ => return Err("PGPORT has several ports, but the address has one host".to_owned()),
    }
    Ok(())
}

/// An empty variable counts as unset.
fn value<'text>(variables: &'text Variables, name: &str) -> Option<&'text str> {
    variables.get(name).map(String::as_str).filter(|text| !text.is_empty())
}

/// The values of a variable that has one for each host, with commas between them.
fn list<T: FromStr>(variables: &Variables, name: &str) -> Result<Vec<T>, String> {
    let Some(text) = value(variables, name) else { return Ok(Vec::new()) };
    let items: Option<Vec<T>> = text.split(',').map(|item| item.trim().parse().ok()).collect();
    items.ok_or_else(|| format!("{name} is `{text}`, which is not valid"))
}
