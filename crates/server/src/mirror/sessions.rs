//! Ends the sessions of a partner's logins in a copy.
//!
//! A cursor or a snapshot keeps deleted rows, and PostgreSQL checks no privilege when a cursor is fetched from. Nor can
//! one session see the cursors of another, so all sessions of a partner end. Source: PostgreSQL 15, DECLARE and 9.27.2.

use error::{Code, Error, Result};
use tokio_postgres::Client;
use tokio_postgres::error::SqlState;

use super::{quoted, refused};

/// The logins that have the role `$1`. Superusers and whoever may act as the copy's owner are the operator's.
const LOGINS: &str = "SELECT login.rolname::text FROM pg_roles login, pg_roles partner WHERE partner.rolname = $1 \
                      AND pg_has_role(login.oid, partner.oid, 'MEMBER') AND NOT pg_has_role(login.oid, current_user, 'MEMBER')";

async fn logins_of(client: &Client, role: &str) -> Result<Vec<String>> {
    let rows = client.query(LOGINS, &[&role]).await.map_err(|cause| refused(&cause))?;
    Ok(rows.iter().map(|row| row.get(0)).collect())
}

/// Ends the sessions of everybody who has a partner's role.
pub(super) async fn end_all(client: &Client, role: &str) -> Result<()> {
    end(client, &logins_of(client, role).await?).await
}

/// Takes a partner's role from the login of this name, if it has it, and ends its sessions.
pub(super) async fn dismiss(client: &Client, role: &str, login: &String) -> Result<()> {
    if !logins_of(client, role).await?.contains(login) {
        return Ok(());
    }
    let revoke = format!("REVOKE {} FROM {}", quoted(role), quoted(login));
    client.batch_execute(&revoke).await.map_err(|cause| refused(&cause))?;
    end(client, std::slice::from_ref(login)).await?;
    if logins_of(client, role).await?.contains(login) {
        let what = format!(
            "the disabled user {login} has {role} in the copy through another role or grantor"
        );
        return Err(Error::input(Code::M02, what).remedy("revoke it there, as a superuser"));
    }
    Ok(())
}

async fn end(client: &Client, logins: &[String]) -> Result<()> {
    let end = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity \
               WHERE datname = current_database() AND usename::text = ANY ($1)";
    match client.execute(end, &[&logins]).await {
        Err(cause) if cause.code() == Some(&SqlState::INSUFFICIENT_PRIVILEGE) => {
            let what = format!(
                "the copy is closed, but its owner may not end the sessions of {}, whose cursors may still hold rows",
                logins.join(", ")
            );
            Err(Error::input(Code::M02, what).remedy(
                "as a superuser, end them with pg_terminate_backend, and GRANT pg_signal_backend to the copy's owner",
            ))
        }
        ended => ended.map(drop).map_err(|cause| refused(&cause)),
    }
}
