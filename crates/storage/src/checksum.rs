//! Adds `Content-MD5` to uploads, because a bucket with Object Lock refuses any without a checksum. `object_store` has
//! only the newer `x-amz-checksum-*` headers, which some providers reject.

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use http_body_util::BodyExt;
use hyper::header::HeaderValue;
use md5::{Digest, Md5};
use object_store::aws::{AwsAuthorizer, AwsCredential};
use object_store::client::{HttpError, HttpErrorKind, HttpRequest};

/// The key and region with which requests are signed.
#[derive(Debug)]
pub struct Signer {
    pub credential: AwsCredential,
    pub region: String,
}

impl Signer {
    /// Adds the checksum and signs the request again, as Amazon S3 refuses the header unsigned.
    pub async fn add_checksum(&self, request: HttpRequest) -> Result<HttpRequest, HttpError> {
        let (mut head, body) = request.into_parts();
        let bytes = body.collect().await?.to_bytes();
        let checksum = BASE64_STANDARD.encode(Md5::digest(&bytes));
        head.headers.insert("content-md5", HeaderValue::try_from(checksum).map_err(invalid)?);
        let mut request = HttpRequest::from_parts(head, bytes.into());
        AwsAuthorizer::new(&self.credential, "s3", &self.region).try_authorize(&mut request, None).map_err(invalid)?;
        Ok(request)
    }
}

fn invalid(error: impl std::error::Error + Send + Sync + 'static) -> HttpError {
    HttpError::new(HttpErrorKind::InvalidRequest, error)
}
