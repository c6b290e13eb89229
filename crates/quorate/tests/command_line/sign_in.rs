//! Sign-in against a provider that answers as Entra ID and Okta do, and what the server's log says about it.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::Stdio;

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde_json::json;

use super::World;
use super::mock::{self, Request, Response};

/// A provider with one person. The code that it gets is the nonce, the scope and its own behaviour.
fn provider(method: &'static str) -> impl FnMut(Request) -> Response + Send {
    let key = rcgen::KeyPair::generate_for(&rcgen::PKCS_ED25519).unwrap();
    move |request| {
        let (issuer, form) =
            (format!("http://{}", request.headers["host"]), mock::fields(&request.body));
        let header = request.headers.get("authorization").map(String::as_str);
        let (status, body) = match &*request.path {
            "/keys" => {
                let public = BASE64_URL_SAFE_NO_PAD.encode(key.public_key_raw());
                (200, json!({ "keys": [{ "kty": "OKP", "crv": "Ed25519", "x": public }] }))
            }
            "/userinfo" => {
                let sub = if header == Some("Bearer other") { "other" } else { "pairwise" };
                let is_verified = header != Some("Bearer unverified");
                (
                    200,
                    json!({ "sub": sub, "email": "bea@example.org", "email_verified": is_verified }),
                )
            }
            "/token" => {
                let code: Vec<&str> = form["code"].split('~').collect();
                let is_client = match method {
                    "client_secret_post" => header.is_none() && form["client_secret"] == "s",
                    _ => header == Some("Basic cTpz") && !form.contains_key("client_id"),
                };
                let mut claims = json!({ "iss": issuer, "aud": "q", "sub": "pairwise", "exp": 9_000_000_000_u64,
                    "nonce": code[0], "email": "bea@example.org" });
                if code[1].contains("profile") {
                    claims["oid"] = json!("object-7");
                }
                let secret = EncodingKey::from_ed_der(&key.serialize_der());
                let token =
                    jsonwebtoken::encode(&Header::new(Algorithm::EdDSA), &claims, &secret).unwrap();
                if is_client && code[2] != "expired" {
                    (200, json!({ "id_token": token, "access_token": code[2] }))
                } else {
                    (
                        401,
                        json!({ "error": "invalid_client", "error_description": "the secret\r\nhas expired" }),
                    )
                }
            }
            _ => {
                let at = |path: &str| format!("{issuer}/{path}");
                (
                    200,
                    json!({ "issuer": issuer, "authorization_endpoint": at("auth"), "token_endpoint": at("token"),
                    "jwks_uri": at("keys"), "userinfo_endpoint": at("userinfo"),
                    "token_endpoint_auth_methods_supported": [method] }),
                )
            }
        };
        (status, String::new(), body.to_string().into_bytes())
    }
}

fn get(portal: &str, path: &str, cookie: &str) -> String {
    let (mut stream, mut response) = (TcpStream::connect(portal).unwrap(), String::new());
    write!(
        stream,
        "GET {path} HTTP/1.1\r\nHost: {portal}\r\nCookie: {cookie}\r\nConnection: close\r\n\r\n"
    )
    .unwrap();
    stream.read_to_string(&mut response).unwrap();
    response
}

/// Signs in once for each behaviour of the provider; returns the statuses and the server's log.
fn sign_in(
    method: &'static str,
    (claim, listed): (&str, &str),
    behaviours: &[&str],
) -> (Vec<u16>, String) {
    let (world, issuer) = (World::new(), mock::serve(provider(method)));
    world.json(&["init", "data", "--fixed-prices"]);
    world.data(&["user", "add", "bea", "--role", "engineer"]);
    let settings = format!(
        "name = \"ID\"\nissuer = \"http://{issuer}\"\nportal = \"http://127.0.0.1\"\nclient_id = \"q\"\n\
         client_secret_file = \"secret\"\nclaim = \"{claim}\"\n[accounts]\n\"{listed}\" = \"bea\"\n"
    );
    fs::write(world.path("oidc.toml"), settings).unwrap();
    fs::write(world.path("secret"), "s").unwrap();
    let arguments = "--config data/quorate.toml serve --log --oidc oidc.toml --postgres off --flight off --http 127.0.0.1:0";
    let mut command = world.command(&arguments.split(' ').collect::<Vec<_>>());
    let mut server = command.env("NO_PROXY", "*").stderr(Stdio::piped()).spawn().unwrap();
    let mut said = BufReader::new(server.stderr.take().unwrap()).lines().map_while(Result::ok);
    let statuses = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
        let line = said.find(|it| it.starts_with("Portal")).unwrap();
        let portal = line.split('/').nth(2).unwrap();
        let attempt = |behaviour: &&str| {
            let response = get(portal, "/sign-in/provider", "");
            let header =
                |name: &str| response.lines().find_map(|it| it.strip_prefix(name)).unwrap();
            let asked = mock::fields(header("location: ").split_once('?').unwrap().1.as_bytes());
            let answer = match *behaviour {
                "denied" => "error=access_denied&error_description=not+assigned".to_owned(),
                _ => format!(
                    "code={}~{}~{behaviour}",
                    asked["nonce"],
                    asked["scope"].replace(' ', "+")
                ),
            };
            let back = format!("/sign-in/callback?state={}&{answer}", asked["state"]);
            get(portal, &back, header("set-cookie: ").split(';').next().unwrap())[9..12]
                .parse()
                .unwrap()
        };
        behaviours.iter().map(attempt).collect()
    }));
    server.kill().and_then(|()| server.wait()).unwrap();
    (statuses.unwrap(), said.collect())
}

#[test]
fn an_address_that_the_token_does_not_verify_comes_from_userinfo() {
    let behaviours = ["right", "unverified", "other", "expired", "denied"];
    let (statuses, log) = sign_in("client_secret_basic", ("email", "bea@example.org"), &behaviours);
    assert_eq!(statuses, [303, 403, 502, 502, 403], "{log}");
    for part in [
        "does not verify",
        "somebody else",
        "invalid_client the secret  has expired",
        "not assigned",
    ] {
        assert!(log.contains(part), "{part}: {log}");
    }
}

#[test]
fn a_person_is_known_by_the_object_id_and_the_log_names_an_unknown_subject() {
    assert_eq!(sign_in("client_secret_post", ("oid", "object-7"), &["right"]).0, [303]);
    let (statuses, log) = sign_in("client_secret_basic", ("sub", "object-7"), &["right"]);
    assert!(statuses == [403] && log.contains("\"value\":\"pairwise\""), "{log}");
}
