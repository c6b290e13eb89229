//! Files in the age format with one recipient: an X25519 identity or a passphrase. The program `age` opens them.
//!
//! A recipient's public key is never shown or stored, so only the holder of the identity can write a file that it opens.

#[cfg(test)]
mod tests;

use std::io::{self, BufRead, ErrorKind, Write};
use std::iter::once;

use ::age::secrecy::ExposeSecret;
pub use ::age::stream::{StreamReader as Decrypted, StreamWriter as Encrypted};
use ::age::{DecryptError, Decryptor, Encryptor, Recipient, scrypt, x25519};
use zeroize::Zeroizing;

/// 18: the binary logarithm of scrypt's cost, which is 256 MB and about a second, on every machine alike.
const WORK: u8 = 18;

/// 22: the largest cost that is accepted from a file, 4 GB.
const WORK_MAX: u8 = 22;

/// A secret X25519 key. It cannot be printed or compared.
pub struct Identity(x25519::Identity);

/// What locks and opens a file.
#[derive(Clone, Copy)]
pub enum Secret<'secret> {
    /// A key.
    Identity(&'secret Identity),
    /// A passphrase.
    Passphrase(&'secret str),
}

impl Identity {
    /// A new one, from the operating system's generator.
    #[expect(
        deprecated,
        reason = "the `age` of Debian 12 opens no other kind, and the public key is never shown"
    )]
    pub fn generate() -> Self {
        Self(x25519::Identity::generate())
    }

    /// Reads the line of an identity file.
    pub fn parse(text: &str) -> Option<Self> {
        text.trim().parse().ok().map(Self)
    }

    /// The line of an identity file, `AGE-SECRET-KEY-1…`.
    pub fn line(&self) -> Zeroizing<String> {
        Zeroizing::new([self.0.to_string().expose_secret(), "\n"].concat())
    }
}

/// Writes a header for `secret`, and returns the writer of the payload.
pub fn encrypt<W: Write>(out: W, secret: Secret<'_>) -> io::Result<Encrypted<W>> {
    let recipient: Box<dyn Recipient> = match secret {
        Secret::Identity(identity) => Box::new(identity.0.to_public()),
        Secret::Passphrase(passphrase) => {
            let mut recipient = scrypt::Recipient::new(passphrase.into());
            recipient.set_work_factor(WORK);
            Box::new(recipient)
        }
    };
    Encryptor::with_recipients(once(&*recipient)).map_err(io::Error::other)?.wrap_output(out)
}

/// Reads a header, and returns the reader of the payload; `None` when `secret` does not open the file.
///
/// # Errors
/// `InvalidData` when the header is malformed or was changed.
pub fn decrypt<R: BufRead>(input: R, secret: Secret<'_>) -> io::Result<Option<Decrypted<R>>> {
    let identity: Box<dyn ::age::Identity> = match secret {
        Secret::Identity(identity) => Box::new(identity.0.clone()),
        Secret::Passphrase(passphrase) => {
            let mut identity = scrypt::Identity::new(passphrase.into());
            identity.set_max_work_factor(WORK_MAX);
            Box::new(identity)
        }
    };
    let invalid = |why: &str| Err(io::Error::new(ErrorKind::InvalidData, why));
    match Decryptor::new_buffered(input).and_then(|it| it.decrypt(once(&*identity))) {
        Ok(payload) => Ok(Some(payload)),
        Err(DecryptError::NoMatchingKeys | DecryptError::DecryptionFailed) => Ok(None),
        Err(DecryptError::Io(cause)) if cause.kind() != ErrorKind::UnexpectedEof => Err(cause),
        Err(_) => invalid("it is not an age file, or its header is invalid"),
    }
}
