//! The client's side of OpenID Connect: the authorisation code flow with PKCE.
//!
//! 1. The provider's endpoints come from its discovery document, whose issuer must be the configured one.
//! 2. State, nonce and code verifier derive from a cookie and a secret key, so the server stores nothing for strangers.
//! 3. The code is exchanged for an ID token, whose signature, issuer, audience, expiry and nonce are checked.
//! 4. An address that the token lacks, as Okta's does, comes from the UserInfo endpoint, for the same subject only.
//!
//! Source: OpenID Connect Core 1.0, 3.1 and 5.3; RFC 6749, 2.3; OpenID Connect Discovery 1.0, 4; RFC 7636; RFC 9700.

use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use error::{Code, Error, Result};
use jsonwebtoken::jwk::{AlgorithmParameters, Jwk};
use jsonwebtoken::{Algorithm, DecodingKey, Validation};
use reqwest::{Client, RequestBuilder, Url};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use sha2::{Digest, Sha256};
use tokio::sync::{Mutex, Semaphore};

use super::CALLBACK;
use super::settings::{Claim, Settings, protected};
use crate::secret::Key;

/// 10 s: the time in which the provider must answer.
const PATIENCE: Duration = Duration::from_secs(10);

/// 1 MB: the largest answer of the provider.
const ANSWER_MOST: usize = 1_000_000;

/// 5 minutes: how long the discovery document is kept.
const KEPT: Duration = Duration::from_mins(5);

/// Codes that are exchanged at a time; anybody can send one.
const EXCHANGES: usize = 4;

/// Signatures with public keys only: with a shared secret, the provider's published key would forge tokens.
const ALGORITHMS: [Algorithm; 4] =
    [Algorithm::RS256, Algorithm::PS256, Algorithm::ES256, Algorithm::EdDSA];

/// The shortest RSA key that may sign a token (RFC 7518 §3.3).
const RSA_BITS_LEAST: usize = 2048;

/// An identity provider.
pub struct Provider {
    file: PathBuf,
    settings: Settings,
    client: Client,
    discovered: Mutex<Option<(Instant, Endpoints)>>,
    exchanges: Semaphore,
}

/// The secrets of one attempt to sign in.
pub struct Attempt {
    state: String,
    nonce: String,
    verifier: String,
}

#[derive(Clone, Deserialize)]
struct Endpoints {
    issuer: String,
    authorization_endpoint: String,
    token_endpoint: String,
    jwks_uri: String,
    userinfo_endpoint: Option<String>,
    #[serde(default)]
    token_endpoint_auth_methods_supported: Vec<String>,
}

#[derive(Deserialize)]
struct Tokens {
    id_token: String,
    access_token: Option<String>,
}

/// The body of an OAuth error.
#[derive(Deserialize)]
struct Refused {
    error: String,
    #[serde(default)]
    error_description: String,
}

#[derive(Deserialize)]
struct Keys {
    /// Keys of kinds that the library does not know are skipped.
    keys: Vec<serde_json::Value>,
}

#[derive(Deserialize)]
struct Claims {
    sub: String,
    nonce: Option<String>,
    azp: Option<String>,
    oid: Option<String>,
    email: Option<String>,
    /// Some providers write it as a text.
    email_verified: Option<serde_json::Value>,
}

impl Claims {
    /// The value of the identifying claim; `None` if it is absent, or an address that is not verified.
    fn identity(self, claim: Claim) -> Option<String> {
        let is_verified = self.email_verified.is_some_and(|it| it == true || it == "true");
        match claim {
            Claim::Sub => Some(self.sub),
            Claim::Oid => self.oid,
            Claim::Email => self.email.filter(|_| is_verified),
        }
    }
}

impl Attempt {
    pub fn of(key: &Key, cookie: &str) -> Self {
        let [state, nonce, verifier] =
            ["state", "nonce", "verifier"].map(|it| key.derive(&[it, cookie]));
        Self { state, nonce, verifier }
    }

    /// Whether `state` belongs to the attempt with this cookie.
    pub fn has_state(key: &Key, cookie: &str, state: &str) -> bool {
        key.verify(&["state", cookie], state)
    }
}

impl Provider {
    /// The provider that a file describes; it is first contacted when somebody signs in.
    ///
    /// # Errors
    /// As [`Settings::read`].
    pub fn new(file: &Path) -> Result<Self> {
        let client =
            Client::builder().timeout(PATIENCE).redirect(reqwest::redirect::Policy::none());
        Ok(Self {
            file: file.to_owned(),
            settings: Settings::read(file)?,
            client: client.build().map_err(failed)?,
            discovered: Mutex::default(),
            exchanges: Semaphore::new(EXCHANGES),
        })
    }

    pub fn name(&self) -> &str {
        &self.settings.name
    }

    /// Where the browser signs in.
    ///
    /// # Errors
    /// A fault when the provider cannot be reached, or is not the configured one.
    pub async fn address(&self, attempt: &Attempt) -> Result<String> {
        let mut address = endpoint(&self.endpoints().await?.authorization_endpoint)?;
        let challenge = BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(&attempt.verifier));
        let (_, scope) = self.settings.claim.name_and_scope();
        address.query_pairs_mut().extend_pairs([
            ("response_type", "code"),
            ("scope", scope),
            ("client_id", &self.settings.client_id),
            ("redirect_uri", &self.callback()),
            ("state", &attempt.state),
            ("nonce", &attempt.nonce),
            ("code_challenge", &challenge),
            ("code_challenge_method", "S256"),
        ]);
        Ok(address.into())
    }

    /// The local account of the person who received `code`; `None` if the file, as it is written now, names none.
    ///
    /// # Errors
    /// A fault when the provider cannot be reached or refuses the code, or its token is invalid.
    pub async fn account(&self, code: &str, attempt: &Attempt) -> Result<Option<String>> {
        let _turn = self.exchanges.acquire().await.map_err(failed)?;
        let (endpoints, settings) = (self.endpoints().await?, &self.settings);
        let Tokens { id_token, access_token } =
            answer(self.exchange(&endpoints, code, attempt)?).await?;
        let keys = answer(self.client.get(endpoint(&endpoints.jwks_uri)?)).await?;
        let mut claims = verified(&id_token, keys, settings, &attempt.nonce)?;
        let is_thin = claims.email.is_none() || claims.email_verified.is_none();
        if let (Claim::Email, true, Some(address), Some(token)) =
            (settings.claim, is_thin, &endpoints.userinfo_endpoint, access_token)
        {
            let more: Claims =
                answer(self.client.get(endpoint(address)?).bearer_auth(token)).await?;
            if more.sub != claims.sub {
                return Err(failed("its UserInfo is about somebody else than its token"));
            }
            claims = more;
        }
        let (claim, _) = settings.claim.name_and_scope();
        let Some(value) = claims.identity(settings.claim) else {
            tracing::warn!(
                claim,
                "the identity provider gives no such claim, or does not verify it"
            );
            return Ok(None);
        };
        let account = Settings::read(&self.file)?.accounts.remove(&value);
        if account.is_none() {
            tracing::warn!(claim, value, "[accounts] does not list somebody who signed in");
        }
        Ok(account)
    }

    /// The request for tokens. It names the client in one place only: Okta refuses two.
    fn exchange(
        &self,
        endpoints: &Endpoints,
        code: &str,
        attempt: &Attempt,
    ) -> Result<RequestBuilder> {
        let (Settings { client_id, client_secret, .. }, callback) =
            (&self.settings, self.callback());
        let request = self.client.post(endpoint(&endpoints.token_endpoint)?);
        let mut form = vec![
            ("grant_type", "authorization_code"),
            ("code", code),
            ("redirect_uri", &callback),
            ("code_verifier", &attempt.verifier),
        ];
        let offers = |name: &str| {
            endpoints.token_endpoint_auth_methods_supported.iter().any(|it| it == name)
        };
        let takes_header = offers("client_secret_basic") || !offers("client_secret_post");
        if let Some(secret) = client_secret.as_ref().filter(|_| takes_header) {
            let encoded =
                |it: &str| form_urlencoded::byte_serialize(it.as_bytes()).collect::<String>();
            return Ok(request.basic_auth(encoded(client_id), Some(encoded(secret))).form(&form));
        }
        form.push(("client_id", client_id));
        form.extend(client_secret.as_deref().map(|it| ("client_secret", it)));
        Ok(request.form(&form))
    }

    fn callback(&self) -> String {
        format!("{}{CALLBACK}", self.settings.portal.trim_end_matches('/'))
    }

    async fn endpoints(&self) -> Result<Endpoints> {
        let mut known = self.discovered.lock().await;
        if let Some((_, endpoints)) = known.as_ref().filter(|it| it.0.elapsed() < KEPT) {
            return Ok(endpoints.clone());
        }
        let issuer = &self.settings.issuer;
        let document = format!("{}/.well-known/openid-configuration", issuer.trim_end_matches('/'));
        let endpoints: Endpoints = answer(self.client.get(document)).await?;
        if endpoints.issuer != *issuer {
            return Err(failed(format!("its issuer is {}, not {issuer}", endpoints.issuer)));
        }
        *known = Some((Instant::now(), endpoints.clone()));
        Ok(endpoints)
    }
}

/// The claims of a valid ID token.
fn verified(token: &str, keys: Keys, settings: &Settings, nonce: &str) -> Result<Claims> {
    let header = jsonwebtoken::decode_header(token).map_err(failed)?;
    if !ALGORITHMS.contains(&header.alg) {
        return Err(failed(format!("its token is signed with {:?}", header.alg)));
    }
    let mut rules = Validation::new(header.alg);
    rules.set_issuer(&[&settings.issuer]);
    rules.set_audience(&[&settings.client_id]);
    rules.set_required_spec_claims(&["exp", "iss", "aud", "sub"]);
    rules.validate_nbf = true;
    let keys = keys.keys.into_iter().filter_map(|it| serde_json::from_value::<Jwk>(it).ok());
    let mut keys = keys.filter(|it| header.kid.is_none() || it.common.key_id == header.kid);
    let key = keys.next().ok_or_else(|| failed("it does not publish the key of its token"))?;
    if is_weak(&key) {
        return Err(failed(format!("its RSA key has fewer than {RSA_BITS_LEAST} bits")));
    }
    let key = DecodingKey::from_jwk(&key).map_err(failed)?;
    let claims = jsonwebtoken::decode::<Claims>(token, &key, &rules).map_err(failed)?.claims;
    if claims.nonce.as_deref() != Some(nonce)
        || claims.azp.as_ref().is_some_and(|it| *it != settings.client_id)
    {
        return Err(failed("its token belongs to another sign-in"));
    }
    Ok(claims)
}

/// Whether this is an RSA key that is too short. The library would accept it.
fn is_weak(key: &Jwk) -> bool {
    let AlgorithmParameters::RSA(rsa) = &key.algorithm else { return false };
    let modulus = BASE64_URL_SAFE_NO_PAD.decode(&rsa.n).unwrap_or_default();
    modulus.iter().skip_while(|byte| **byte == 0).count() * 8 < RSA_BITS_LEAST
}

fn endpoint(address: &str) -> Result<Url> {
    protected(address).ok_or_else(|| failed(format!("its endpoint {address} has no TLS")))
}

async fn answer<T: DeserializeOwned>(request: RequestBuilder) -> Result<T> {
    let response = request.send().await.map_err(|cause| {
        let outer: &dyn std::error::Error = &cause;
        let causes = std::iter::successors(Some(outer), |it| it.source());
        failed(causes.map(ToString::to_string).collect::<Vec<_>>().join(": "))
    });
    let (mut response, mut body) = (response?, Vec::new());
    while let Some(part) = response.chunk().await.map_err(failed)? {
        body.extend_from_slice(&part);
        if body.len() > ANSWER_MOST {
            return Err(failed("its answer is too long"));
        }
    }
    if response.status().is_success() {
        return serde_json::from_slice(&body).map_err(failed);
    }
    let said =
        serde_json::from_slice(&body).map(|it: Refused| reason(&it.error, &it.error_description));
    let said = said.map_or_default(|it| format!(": {it}"));
    Err(failed(format!("{} answered {}{said}", response.url(), response.status())))
}

/// What a provider says about a refusal, as one line of at most 500 characters.
pub fn reason(error: &str, description: &str) -> String {
    let text = format!("{error} {description}").replace(char::is_control, " ");
    text.trim_end().chars().take(500).collect()
}

fn failed(cause: impl Display) -> Error {
    Error::fault(Code::F09, format!("the identity provider cannot be used: {cause}"))
}

#[cfg(test)]
mod tests {
    use jsonwebtoken::{EncodingKey, Header};
    use rcgen::KeyPair;
    use serde_json::{Value, json};

    use super::*;

    const SETTINGS: &str = r#"
        name = "Staff"
        issuer = "https://id.example.org"
        portal = "https://portal.example.org"
        client_id = "quorate"
        claim = "email"
        accounts = {}
    "#;

    #[test]
    fn only_a_token_of_this_provider_for_this_client_and_attempt_names_anybody() {
        let [own, other] = [(); 2].map(|()| KeyPair::generate_for(&rcgen::PKCS_ED25519).unwrap());
        let public = BASE64_URL_SAFE_NO_PAD.encode(own.public_key_raw());
        let check = |(algorithm, key): (Algorithm, &EncodingKey), change: Value| {
            let mut claims = json!({
                "iss": "https://id.example.org", "aud": "quorate", "sub": "1", "exp": 9_000_000_000_u64,
                "nonce": "ours", "email": "ada@example.org", "email_verified": true,
            });
            claims.as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
            let token = jsonwebtoken::encode(&Header::new(algorithm), &claims, key).unwrap();
            let keys = Keys { keys: vec![json!({ "kty": "OKP", "crv": "Ed25519", "x": public })] };
            verified(&token, keys, &toml::from_str(SETTINGS).unwrap(), "ours")
                .ok()?
                .identity(Claim::Email)
        };
        let [right, wrong] = [&own, &other].map(|it| EncodingKey::from_ed_der(&it.serialize_der()));
        assert_eq!(check((Algorithm::EdDSA, &right), json!({})).unwrap(), "ada@example.org");
        assert_eq!(check((Algorithm::EdDSA, &wrong), json!({})), None);
        let published = EncodingKey::from_secret(own.public_key_raw()).unwrap();
        assert_eq!(check((Algorithm::HS256, &published), json!({})), None);
        for change in [
            json!({ "iss": "https://other.example.org" }),
            json!({ "aud": "other" }),
            json!({ "aud": null }),
            json!({ "azp": "other" }),
            json!({ "exp": 1 }),
            json!({ "nonce": "other" }),
            json!({ "nonce": null }),
            json!({ "email_verified": false }),
        ] {
            assert_eq!(check((Algorithm::EdDSA, &right), change.clone()), None, "{change}");
        }
    }

    #[test]
    fn a_short_rsa_key_is_refused_however_it_is_padded() {
        let header = BASE64_URL_SAFE_NO_PAD.encode(r#"{"alg":"RS256"}"#);
        for (zeros, bytes, is_short) in [(0, 128, true), (128, 128, true), (0, 256, false)] {
            let modulus =
                BASE64_URL_SAFE_NO_PAD.encode([vec![0; zeros], vec![255; bytes]].concat());
            let keys = Keys { keys: vec![json!({ "kty": "RSA", "n": modulus, "e": "AQAB" })] };
            let settings = toml::from_str(SETTINGS).unwrap();
            let error = verified(&format!("{header}.e30.AA"), keys, &settings, "").err().unwrap();
            assert_eq!(error.to_string().contains("fewer than 2048 bits"), is_short, "{error}");
        }
    }

    #[test]
    fn secrets_travel_under_tls_or_on_loopback() {
        for (address, is_used) in [
            ("https://id.example.org/token", true),
            ("http://127.0.0.1:9000/token", true),
            ("http://id.example.org/token", false),
            ("http://localhost.example.org", false),
            ("javascript:alert(1)", false),
        ] {
            assert_eq!(endpoint(address).is_ok(), is_used, "{address}");
        }
    }
}
