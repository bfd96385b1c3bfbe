//! Reads the responses of a storefront into its content.

use std::collections::BTreeMap;

use cart_client::pages::PageKind;
use serde_json::Value;

use super::{POLICIES, Response, Route};
use crate::content::html::Site;
use crate::content::model::{
    BLOGS, Collection, Content, Document, Listing, PAGES, Variant, excerpt, is_empty, page_slug, policy_id, post_slug,
};
use crate::woocommerce::json;

/// Products whose variant ids are one entry of the report.
const PRODUCTS_PER_ITEM: usize = 500;

pub fn read(responses: &[Response]) -> Listing {
    let origins = responses.iter().take(1).flat_map(|response| response.origins.iter().rev());
    let mut listing =
        Listing { site: Site(origins.filter_map(|url| url.parse().ok()).collect()), ..Listing::default() };
    let (collections, has_collections) = list(responses, "handle", |route| *route == Route::Collections);
    for record in collections {
        let [handle, title, html] = ["handle", "title", "description"].map(|field| json::raw(&record[field]));
        let (members, is_whole) =
            list(responses, "handle", |route| matches!(route, Route::Members(own) if *own == handle));
        let members = is_whole.then(|| members.iter().map(|product| json::raw(&product["handle"])).collect());
        let (label, image) = (format!("/collections/{handle}"), json::text(&record["image"]["src"]));
        if handle == "all" {
            listing.add(0, label, Content::Replaced { old_paths: Vec::new(), target: "/products" });
        } else {
            listing.add(0, label, Content::Collection(Collection { handle, title, html, image, members }));
        }
    }
    let (products, has_products) = list(responses, "handle", |route| *route == Route::Products);
    for (part, products) in (1..).zip(products.chunks(PRODUCTS_PER_ITEM)) {
        let variant = |variant: &Value| {
            let options = ["option1", "option2", "option3"].map(|field| json::raw(&variant[field]));
            let options = options.into_iter().filter(|value| !value.is_empty()).collect();
            Variant { id: json::raw(&variant["id"]), sku: json::raw(&variant["sku"]), options }
        };
        let product =
            |product: &&Value| (json::raw(&product["handle"]), json::list(&product["variants"]).map(variant).collect());
        listing.add(
            0,
            format!("Links to variants, part {part}"),
            Content::Variants(products.iter().map(product).collect()),
        );
    }
    let has_pages = add_pages(&mut listing, responses);
    let has_articles = add_articles(&mut listing, responses);
    for (is_whole, name, start) in [
        (has_collections, "collections", None),
        (has_products, "products", None),
        (has_pages, "pages", Some(PAGES)),
        (has_articles, "blogs", Some(BLOGS)),
    ] {
        listing.complete.extend(start.filter(|_| is_whole));
        listing
            .notices
            .extend((!is_whole).then(|| format!("Shopify did not list all its {name}, so some may be missing.")));
    }
    listing
        .notices
        .push("Shopify does not publish menus, or the rules of automatic collections. Set them in Prost.".to_owned());
    listing
}

/// The records of some routes, each once by a field, and whether they were all read.
fn list<'a>(responses: &'a [Response], field: &str, wanted: impl Fn(&Route) -> bool) -> (Vec<&'a Value>, bool) {
    let responses = Vec::from_iter(responses.iter().filter(|response| wanted(&response.route)));
    let mut seen = std::collections::HashSet::new();
    let records = responses.iter().flat_map(|response| &response.records).flatten();
    let is_whole = !responses.is_empty() && responses.iter().all(|response| response.records.is_some());
    (records.filter(|record| seen.insert(json::raw(&record[field]))).collect(), is_whole)
}

/// Adds the pages and the policies. A page keeps its URL, but the policy is the legal text, because Shopify's checkout
/// shows it. Returns whether all pages were read.
fn add_pages(listing: &mut Listing, responses: &[Response]) -> bool {
    let paths = |handle: &str| [format!("{PAGES}{handle}"), format!("{PAGES}policies-{handle}")];
    let mut policies = Vec::new();
    for handle in POLICIES {
        let (records, is_read) =
            list(responses, "handle", |route| matches!(route, Route::Policy(own) if own == handle));
        if !is_read {
            listing.skip(0, format!("/policies/{handle}"), "Shopify did not send it. If your shop has it, copy it.");
            listing.unread.extend(paths(handle));
        }
        policies.extend(records.into_iter().filter(|it| !is_empty(&json::raw(&it["body"]))).map(|it| (handle, it)));
    }
    // The contact information is the legal notice only of a shop without one.
    let is_policy = |kind: &PageKind| {
        policies
            .iter()
            .any(|(handle, _)| *handle != "contact-information" && PageKind::of_old_slug(handle) == Some(*kind))
    };
    let (mut pages, is_whole) = list(responses, "handle", |route| *route == Route::Pages);
    pages.sort_by_key(|page| json::id(&page["id"]));
    for record in pages {
        let [id, handle, title, html] = ["id", "handle", "title", "body_html"].map(|field| json::raw(&record[field]));
        let (slug, old_paths) = (page_slug(&handle), vec![format!("{PAGES}{handle}")]);
        let (path, kind) = (format!("{PAGES}{slug}"), PageKind::of_old_slug(&slug).filter(|kind| !is_policy(kind)));
        listing.add_document(0, Document { id, path, old_paths, title, html, kind, ..Document::default() });
    }
    for (handle, record) in policies {
        let ([title, html], [usual, spare]) = (["title", "body"].map(|field| json::raw(&record[field])), paths(handle));
        let path = if listing.documents().any(|page| page.path == usual) { spare } else { usual };
        let kind =
            PageKind::of_old_slug(handle).filter(|kind| listing.documents().all(|page| page.kind != Some(*kind)));
        let (id, old_paths) = (policy_id(&html), vec![format!("/policies/{handle}")]);
        listing.add_document(0, Document { id, path, old_paths, title, html, kind, ..Document::default() });
    }
    is_whole
}

/// Returns whether the sitemap, which names every article and its image, was read.
fn add_articles(listing: &mut Listing, responses: &[Response]) -> bool {
    let paths = |record: &Value| {
        let old = json::raw(&record["path"]);
        let (blog, slug) = old.strip_prefix(BLOGS)?.split_once('/')?;
        Some((format!("{BLOGS}{}/{}", post_slug(blog), post_slug(slug)), old))
    };
    let (named, is_whole) = list(responses, "path", |route| matches!(route, Route::Articles(_)));
    let mut unread = BTreeMap::from_iter(
        named.into_iter().filter_map(|record| Some((paths(record)?.0, json::text(&record["image"])))),
    );
    for record in list(responses, "path", |route| matches!(route, Route::Feed(_))).0 {
        let Some((path, old)) = paths(record) else { continue };
        let [id, title, html, summary] = ["id", "title", "content", "summary"].map(|field| json::raw(&record[field]));
        let (image, author, excerpt) =
            (unread.remove(&path).flatten(), json::text(&record["name"]), excerpt(&summary, &html));
        let published_at = json::time(record, "published").ok().flatten();
        listing.add_document(
            0,
            Document { id, path, old_paths: vec![old], title, html, kind: None, author, excerpt, image, published_at },
        );
    }
    for path in unread.into_keys() {
        listing.skip(0, &path, "The blog's feed does not have this article. Copy it from Shopify.");
        listing.unread.push(path);
    }
    is_whole
}

#[cfg(test)]
mod tests {
    use cart_client::pages::PageKind::{LegalNotice, Returns, Terms};
    use serde_json::json;

    use super::*;

    #[test]
    fn a_policy_is_the_legal_text_and_a_page_keeps_its_url() {
        let response = |route, records| Response { route, origins: Default::default(), records };
        let page = |(id, handle)| json!({"id": id, "handle": handle, "body_html": "<p>Page</p>"});
        let pages = [(1, "refund-policy"), (2, "impressum")].map(page);
        let mut responses = vec![response(Route::Pages, Some(pages.into()))];
        responses.extend(POLICIES.map(|handle| {
            let records = match handle {
                "privacy-policy" => None,
                "legal-notice" | "subscription-policy" => Some(Vec::new()),
                "shipping-policy" => Some(vec![json!({"body": "<p></p>"})]),
                _ => Some(vec![json!({"body": "<p>Policy</p>"})]),
            };
            response(Route::Policy(handle.to_owned()), records)
        }));
        let listing = read(&responses);
        assert_eq!(
            Vec::from_iter(listing.documents().map(|it| (it.old_paths[0].as_str(), it.path.as_str(), it.kind))),
            [
                ("/pages/refund-policy", "/pages/refund-policy", None),
                ("/pages/impressum", "/pages/impressum", Some(LegalNotice)),
                ("/policies/terms-of-sale", "/pages/terms-of-sale", Some(Terms)),
                ("/policies/terms-of-service", "/pages/terms-of-service", None),
                ("/policies/refund-policy", "/pages/policies-refund-policy", Some(Returns)),
                ("/policies/contact-information", "/pages/contact-information", None),
            ]
        );
        assert_eq!(listing.unread[0], "/pages/privacy-policy");
    }
}
