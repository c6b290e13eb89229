//! Random identifiers, and values that only this process can derive from them.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use error::{Code, Error, Result};

/// 256 random bits, as text for cookies and addresses.
///
/// # Errors
/// `F07` when the system's generator fails.
pub fn random() -> Result<String> {
    bytes().map(|it| BASE64_URL_SAFE_NO_PAD.encode(it))
}

fn bytes() -> Result<[u8; 32]> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes)
        .map_err(|cause| Error::fault(Code::F07, format!("no random bytes: {cause}")))?;
    Ok(bytes)
}

/// A secret key that lives as long as the process.
pub struct Key([u8; 32]);

impl Key {
    /// A new key.
    ///
    /// # Errors
    /// `F07` when the system's generator fails.
    pub fn new() -> Result<Self> {
        bytes().map(Self)
    }

    /// The message authentication code of `parts`, the first of which names its use: 64 hexadecimal digits.
    pub fn derive(&self, parts: &[&str]) -> String {
        self.hash(parts).to_hex().to_string()
    }

    /// Whether `given` is what [`Self::derive`] gives for `parts`; the comparison takes constant time.
    pub fn verify(&self, parts: &[&str], given: &str) -> bool {
        blake3::Hash::from_hex(given).is_ok_and(|it| it == self.hash(parts))
    }

    fn hash(&self, parts: &[&str]) -> blake3::Hash {
        let mut hasher = blake3::Hasher::new_keyed(&self.0);
        for part in parts {
            hasher.update(&part.len().to_le_bytes()).update(part.as_bytes());
        }
        hasher.finalize()
    }
}
