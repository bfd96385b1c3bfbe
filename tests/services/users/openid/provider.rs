//! An OpenID Connect provider on loopback, which signs the claims that a test gives it with ES256.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::routing::{get, post};
use axum::{Json, Router};
use data_encoding::{BASE64, BASE64URL_NOPAD};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING as ES256, EcdsaKeyPair, KeyPair};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

pub const CLIENT_ID: &str = "shop";
pub const CLIENT_SECRET: &str = "s3cret:+";

type Parameters = HashMap<String, String>;

#[derive(Clone)]
pub struct Provider {
    pub issuer: String,
    key: Arc<EcdsaKeyPair>,
    /// The authorisation request and the claims of each unused code.
    grants: Arc<Mutex<HashMap<String, (Parameters, Value)>>>,
}

fn new_key() -> Arc<EcdsaKeyPair> {
    let pkcs8 = EcdsaKeyPair::generate_pkcs8(&ES256, &SystemRandom::new()).unwrap();
    Arc::new(EcdsaKeyPair::from_pkcs8(&ES256, pkcs8.as_ref(), &SystemRandom::new()).unwrap())
}

fn encode(bytes: impl AsRef<[u8]>) -> String {
    BASE64URL_NOPAD.encode(bytes.as_ref())
}

impl Provider {
    pub async fn start() -> Provider {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let issuer = format!("http://{}", listener.local_addr().unwrap());
        let provider = Provider { issuer, key: new_key(), grants: Arc::default() };
        let router = Router::new()
            .route("/.well-known/openid-configuration", get(discovery))
            .route("/moved/.well-known/openid-configuration", get(discovery))
            .route("/posting/.well-known/openid-configuration", get(posting_discovery))
            .route("/keys", get(keys))
            .route("/token", post(token))
            .route("/userinfo", get(userinfo))
            .with_state(provider.clone());
        tokio::spawn(async { axum::serve(listener, router).await.unwrap() });
        provider
    }

    /// Returns a code. The claims replace the right ones; `userinfo` sets that response, and `other_key` the signer.
    pub fn authorize(&self, request: Parameters, claims: Value) -> String {
        let code = uuid::Uuid::now_v7().to_string();
        self.grants.lock().unwrap().insert(code.clone(), (request, claims));
        code
    }
}

async fn posting_discovery(provider: State<Provider>) -> Json<Value> {
    let issuer = format!("{}/posting", provider.issuer);
    let mut document = discovery(provider).await;
    (document["issuer"], document["response_modes_supported"]) = (json!(issuer), json!(["form_post"]));
    document
}

async fn discovery(State(Provider { issuer, .. }): State<Provider>) -> Json<Value> {
    Json(json!({
        "authorization_endpoint": format!("{issuer}/authorize"),
        "token_endpoint": format!("{issuer}/token"),
        "userinfo_endpoint": format!("{issuer}/userinfo"),
        "jwks_uri": format!("{issuer}/keys"),
        "issuer": issuer,
    }))
}

async fn keys(State(provider): State<Provider>) -> Json<Value> {
    let (x, y) = provider.key.public_key().as_ref()[1..].split_at(32);
    Json(json!({"keys": [{"kty": "EC", "crv": "P-256", "x": encode(x), "y": encode(y)}]}))
}

async fn token(State(provider): State<Provider>, headers: HeaderMap, body: String) -> (StatusCode, Json<Value>) {
    if headers["authorization"] != format!("Basic {}", BASE64.encode(b"shop:s3cret%3A%2B")) {
        return (StatusCode::UNAUTHORIZED, Json(json!({"error": "invalid_client"})));
    }
    let form: Parameters = url::form_urlencoded::parse(body.as_bytes()).into_owned().collect();
    let grant = provider.grants.lock().unwrap().remove(&form["code"]).filter(|(request, _)| {
        request["code_challenge"] == encode(Sha256::digest(&form["code_verifier"]))
            && request["redirect_uri"] == form["redirect_uri"]
    });
    let Some((request, given)) = grant else {
        // As Auth0 does.
        return (StatusCode::FORBIDDEN, Json(json!({"error": "invalid_grant"})));
    };
    let expiry = chrono::Utc::now().timestamp() + 300;
    let mut claims = json!({"iss": provider.issuer, "aud": CLIENT_ID, "exp": expiry, "nonce": request["nonce"]});
    claims.as_object_mut().unwrap().extend(given.as_object().unwrap().clone());
    let signed = format!("{}.{}", encode(r#"{"alg":"ES256"}"#), encode(claims.to_string()));
    let key = if given["other_key"] == true { new_key() } else { provider.key };
    let signature = key.sign(&SystemRandom::new(), signed.as_bytes()).unwrap();
    // The access token is the UserInfo response itself.
    let access_token = encode(given.get("userinfo").unwrap_or(&given).to_string());
    (StatusCode::OK, Json(json!({"id_token": format!("{signed}.{}", encode(signature)), "access_token": access_token})))
}

async fn userinfo(headers: HeaderMap) -> Vec<u8> {
    BASE64URL_NOPAD.decode(headers["authorization"].as_bytes().strip_prefix(b"Bearer ").unwrap()).unwrap()
}
