//! Image downloads of an import, from a loopback server.

use std::sync::{Arc, Mutex};

use axum::extract::{Path, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Redirect, Response};
use products_client::imports::{ImportOptions, ImportStatus, ImportsApi};
use products_client::{GroupsApi, UpdateProduct};
use service::guarded_client::Hosts;
use service::jobs::Jobs;
use testkit::eventually;
use tokio::sync::Semaphore;

use super::Importer;
use crate::products::support::{SOON, Shop, jpeg};

/// A web server with images.
struct Host {
    port: u16,
    requests: Mutex<Vec<String>>,
    /// `slow.jpg` is served when this is closed.
    gate: Semaphore,
}

impl Host {
    async fn start() -> Arc<Host> {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let host = Arc::new(Host { port, requests: Mutex::default(), gate: Semaphore::new(0) });
        let routes = axum::Router::new().route("/{name}", axum::routing::get(serve)).with_state(host.clone());
        tokio::spawn(axum::serve(listener, routes).into_future());
        host
    }

    /// A Shopify file in which `@` stands for this server.
    fn file(&self, rows: &str) -> String {
        let headings = "Handle,Title,Option1 Name,Option1 Value,Variant SKU,Variant Price,Image Src,Variant Image\n";
        headings.to_owned() + &rows.replace('@', &format!("http://127.0.0.1:{}/", self.port))
    }

    fn count(&self, name: &str) -> usize {
        self.requests.lock().unwrap().iter().filter(|request| *request == name).count()
    }

    async fn wait_for_request(&self, name: &str) {
        eventually(SOON, || async { if self.count(name) > 0 { Ok(()) } else { Err("not requested".to_owned()) } })
            .await;
    }
}

async fn serve(State(host): State<Arc<Host>>, Path(name): Path<String>) -> Response {
    host.requests.lock().unwrap().push(name.clone());
    match name.as_str() {
        "front.jpg" | "same.jpg" => jpeg(8, 8, 0).into_response(),
        "moved.jpg" => Redirect::temporary("/back.jpg").into_response(),
        "back.jpg" => jpeg(8, 8, 100).into_response(),
        "busy.jpg" if host.count("busy.jpg") == 1 => StatusCode::TOO_MANY_REQUESTS.into_response(),
        "busy.jpg" => jpeg(8, 8, 200).into_response(),
        "slow.jpg" => {
            drop(host.gate.acquire().await);
            jpeg(8, 8, 50).into_response()
        }
        "down.jpg" => StatusCode::SERVICE_UNAVAILABLE.into_response(),
        "page.jpg" => "<html>".into_response(),
        "broken.jpg" => b"\xff\xd8\xff".into_response(),
        "huge.jpg" => vec![0_u8; 25_000_001].into_response(),
        "loop.jpg" => Redirect::temporary("/loop.jpg").into_response(),
        _ => StatusCode::NOT_FOUND.into_response(),
    }
}

fn downloading() -> ImportOptions {
    ImportOptions { download_images: true, ..Default::default() }
}

async fn importer_for_loopback() -> Importer {
    let importer = Importer::without_worker(Shop::without_consumers().await).with_hosts(Hosts::Any);
    importer.start_worker();
    importer
}

#[tokio::test]
async fn images_are_stored_once_and_a_second_import_changes_nothing() {
    let (importer, host) = (importer_for_loopback().await, Host::start().await);
    let file = host.file(
        "tee,Tee,Size,S,T-S,5,@front.jpg,\ntee,,,M,T-M,5,@moved.jpg,@busy.jpg\ntee,,,,,,@same.jpg,\n\
         cap,Cap,Title,Default Title,C,5,@front.jpg,\n",
    );
    let summary = importer.import_with(&file, downloading()).await.summary;
    assert_eq!((summary.images, summary.images_downloaded, summary.images_failed), (5, 5, 0));
    let (small, medium) = (importer.variant("T-S").await, importer.variant("T-M").await);
    assert!(medium.images.iter().all(|image| image.starts_with("/pictures/")), "{:?}", medium.images);
    assert_eq!((small.images.len(), &medium.images[1..]), (2, &small.images[..]));
    assert_eq!(importer.variant("C").await.images, small.images[..1]);
    let groups = importer.shop.products.groups_by_ids(&importer.shop.admin, &[small.group_id]).await.unwrap();
    assert_eq!(groups[0].images, small.images);
    assert_eq!((host.count("front.jpg"), host.count("busy.jpg"), importer.count("pictures").await), (1, 2, 3));

    let again = importer.import_with(&file, downloading()).await;
    assert_eq!((again.has([0, 0, 3, 0]).summary.images, host.count("front.jpg")), (0, 1));
    importer.import(&file.replace("http:", "https:")).await.has([0, 0, 3, 0]);
    assert_eq!(importer.variant("T-M").await, medium);
}

#[tokio::test]
async fn failures_are_reported_with_their_line_and_cause() {
    let (importer, host) = (importer_for_loopback().await, Host::start().await);
    let names = ["missing", "page", "broken", "huge", "loop", "down"];
    let rows = names.map(|name| format!("{name},Mug,Title,Default Title,{name},5,@{name}.jpg,\n"));
    let skip_delays = async {
        host.wait_for_request("down.jpg").await;
        let sql = "UPDATE catalog.import_downloads SET due_at = now() WHERE due_at < now() + interval '30 seconds'";
        eventually(SOON * 3, || async {
            importer.shop.owner.execute(sql, &[]).await.unwrap();
            if importer.count("import_downloads").await == 0 { Ok(()) } else { Err("pending".to_owned()) }
        })
        .await;
    };
    let file = host.file(&rows.concat());
    let (outcome, ()) = tokio::join!(importer.import_with(&file, downloading()), skip_delays);
    outcome
        .has([6, 0, 0, 0])
        .says(&format!(
            "2: The image http://127.0.0.1:{}/missing.jpg was not downloaded: the server responded with 404",
            host.port
        ))
        .says("page.jpg was not downloaded: it is not a JPEG")
        .says("broken.jpg was not downloaded: the image cannot be read")
        .says("huge.jpg was not downloaded: the image is larger than the limit of 25 MB")
        .says("loop.jpg was not downloaded: it was redirected more than 5 times")
        .says("down.jpg was not downloaded: the server responded with 503 Service Unavailable (4 attempts)");
    assert_eq!((outcome.summary.images_failed, host.count("missing.jpg"), host.count("down.jpg")), (6, 1, 4));
    assert_eq!(importer.variant("down").await.images, [format!("https://127.0.0.1:{}/down.jpg", host.port)]);
}

#[tokio::test]
async fn no_image_is_downloaded_from_private_addresses_or_without_opting_in() {
    let (importer, host) = (Importer::new().await, Host::start().await);
    let rows = format!("a,A,Title,Default Title,A,5,@front.jpg,\na,,,,,,http://localhost:{}/front.jpg,\n", host.port);
    let outcome = importer.import_with(&host.file(&rows), downloading()).await;
    assert_eq!(outcome.messages.matches("its host has a private address").count(), 2, "{}", outcome.messages);

    let allowed = importer_for_loopback().await;
    assert_eq!(allowed.import(&host.file(&rows).replace("http:", "https:")).await.summary.images, 0);
    assert_eq!((host.count("front.jpg"), allowed.count("import_downloads").await), (0, 0));
}

#[tokio::test]
async fn an_edit_during_the_download_is_kept_and_another_worker_resumes() {
    let (importer, host) =
        (Importer::without_worker(Shop::without_consumers().await).with_hosts(Hosts::Any), Host::start().await);
    let first = importer.shop.shutdown.child_token();
    let worker = tokio::spawn(shop_import::work(importer.imports.clone(), Jobs::new("products", first.clone())));
    let file = host.file("a,A,Title,Default Title,A,5,@slow.jpg,\nb,B,Title,Default Title,B,5,@slow.jpg,\n");
    let edit = async {
        host.wait_for_request("slow.jpg").await;
        first.cancel();
        worker.await.unwrap();
        let change = UpdateProduct { image_url: Some(Some("/images/own.svg".into())), ..Default::default() };
        importer.shop.update(importer.variant("A").await.id, change).await.unwrap();
        host.gate.close();
        importer.start_worker();
    };
    let (outcome, ()) = tokio::join!(importer.import_with(&file, downloading()), edit);
    assert_eq!(outcome.summary.images_downloaded, 2);
    assert_eq!(importer.variant("A").await.images, ["/images/own.svg"]);
    assert!(importer.variant("B").await.images[0].starts_with("/pictures/"));
}

#[tokio::test]
async fn downloads_can_be_cancelled_and_do_not_block_other_imports() {
    let (importer, host) = (importer_for_loopback().await, Host::start().await);
    let id = importer.upload(&host.file("a,A,Title,Default Title,A,5,@slow.jpg,\n")).await;
    importer.preview(id, downloading()).await;
    importer.imports.start_import(&importer.shop.admin, id).await.unwrap();
    host.wait_for_request("slow.jpg").await;
    importer.import(&super::list(1)).await.has([1, 0, 0, 0]);
    let cancelled = importer.imports.cancel_import(&importer.shop.admin, id).await.unwrap();
    assert_eq!((cancelled.status, cancelled.summary.unwrap().created), (ImportStatus::Cancelled, 1));
    assert_eq!(importer.count("import_downloads").await, 0);
}

#[tokio::test]
async fn an_alt_text_follows_its_downloaded_image() {
    let (importer, host) = (importer_for_loopback().await, Host::start().await);
    let file =
        host.file("cap,Cap,Title,Default Title,C,5,@front.jpg,Red cap\n").replace("Variant Image", "Image Alt Text");
    importer.import_with(&file, downloading()).await;
    let group = importer.shop.products.group_by_slug(&importer.shop.anyone, "cap").await.unwrap();
    assert!(group.images[0].starts_with("/pictures/"));
    assert_eq!((&group.image_alts[0].url, group.image_alts[0].alt.as_str()), (&group.images[0], "Red cap"));
    importer.import_with(&file, downloading()).await.has([0, 0, 1, 0]);
    importer.import(&importer.export().await).await.has([0, 0, 1, 0]);
}

#[tokio::test]
async fn images_in_descriptions_move_and_are_not_an_edit() {
    let (importer, host) = (importer_for_loopback().await, Host::start().await);
    let file = |text: &str| {
        let body = format!("<p>{text}</p><a href='@back.jpg'><img src='@front.jpg?a=1&b=2' srcset='@same.jpg 2x'></a>");
        let body = body.replace('@', &format!("http://127.0.0.1:{}/", host.port));
        format!("Handle,Title,Body (HTML),Variant SKU,Variant Price\ntee,Tee,{body},T,5\n")
    };
    let html = async || {
        importer.shop.products.group_by_slug(&importer.shop.anyone, "tee").await.unwrap().description_html.unwrap()
    };
    let summary = importer.import_with(&file("Soft"), downloading()).await.summary;
    assert_eq!((summary.images, summary.images_downloaded), (2, 2));
    let moved = html().await;
    assert!(moved.matches("=\"/pictures/").count() == 2 && !moved.contains("127.0.0.1"), "{moved}");

    let keeping = || ImportOptions { keep_edits: true, ..downloading() };
    for options in [downloading(), keeping()] {
        let again = importer.import_with(&file("Soft"), options).await;
        assert!(again.has([0, 0, 1, 0]).summary.images == 0 && !again.messages.contains("Kept"), "{again:?}");
    }
    importer.import_with(&file("Warm"), keeping()).await.has([0, 1, 0, 0]);
    assert_eq!((html().await, host.count("front.jpg")), (moved.replace("Soft", "Warm"), 1));
}
