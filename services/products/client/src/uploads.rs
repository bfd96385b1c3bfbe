//! Image uploads over HTTP: their limits, the request body, and the choice of a size.

use std::time::Duration;

use axum::extract::{FromRequest, Request};
use axum::http::StatusCode;
use axum::http::header::CONTENT_TYPE;
use openapi::IntoParams;
use serde::{Deserialize, Serialize};
use service::server::UploadRoute;
use service::{Binary, Error};

use crate::{NewPicture, is_picture_name};

/// Maximum size of an uploaded or downloaded image.
pub const MAX_PICTURE_BYTES: usize = 25_000_000;

/// Limits of `POST /pictures`.
pub const PICTURE_UPLOAD: UploadRoute =
    UploadRoute { path: "/pictures", limit_bytes: MAX_PICTURE_BYTES, timeout: Duration::from_secs(300) };

/// Selects a size of a stored image.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct PictureQuery {
    /// The longest side in pixels, rounded up to 200, 400, 800 or 1200. Above that, and by default, the full image.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub size: Option<u32>,
}

/// Extracts the image that is the body of a request.
#[derive(Debug)]
pub struct PictureFile(pub NewPicture);

impl<S: Send + Sync> FromRequest<S> for PictureFile {
    type Rejection = Error;

    async fn from_request(request: Request, state: &S) -> Result<PictureFile, Error> {
        let content_type = request.headers().get(CONTENT_TYPE).and_then(|value| value.to_str().ok());
        let content_type = content_type.unwrap_or_default().to_owned();
        match Binary::from_request(request, state).await {
            Ok(Binary(bytes)) => Ok(PictureFile(NewPicture { content_type, bytes })),
            Err(error) if error.status == StatusCode::PAYLOAD_TOO_LARGE => Err(picture_too_large()),
            Err(error) => Err(error),
        }
    }
}

/// The 413 error for a file above [`MAX_PICTURE_BYTES`].
pub fn picture_too_large() -> Error {
    let message = format!("the image is larger than the limit of {} MB", MAX_PICTURE_BYTES / 1_000_000);
    Error::new(StatusCode::PAYLOAD_TOO_LARGE, "picture_too_large", message)
}

/// Fails with 404 `picture_not_found` if no image can have this file name.
pub fn check_picture_name(file: &str) -> Result<(), Error> {
    if is_picture_name(file) { Ok(()) } else { Err(Error::not_found("picture_not_found", "image not found")) }
}
