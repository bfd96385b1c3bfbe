//! Content pages, and the terms that a checkout accepts.

use cart_client::pages::{MAX_PAGES, Page, PageKind, PagesApi, SavePage};
use cart_client::{CartApi, CheckoutCart};
use service::Role;
use uuid::Uuid;

use crate::cart::support::{Shop, checkout, refusal};

fn new(kind: PageKind, markdown: &str) -> SavePage {
    SavePage { title: "Title".to_owned(), kind, markdown: markdown.to_owned(), published: true, expected_version: None }
}

fn edit(page: &Page, markdown: &str) -> SavePage {
    SavePage { expected_version: Some(page.version), ..new(page.kind, markdown) }
}

#[tokio::test]
async fn shoppers_see_published_pages_without_their_source() {
    let shop = Shop::open().await;
    let (pages, admin, anonymous) = (shop.over_http().await, shop.someone(Role::Admin), shop.anonymous());
    pages.save_page(&admin, "about", new(PageKind::Other, "**Tea** <!-- a note -->")).await.expect("saved");
    let draft = SavePage { published: false, ..new(PageKind::Terms, "Not yet") };
    let draft = pages.save_page(&admin, "terms", draft).await.expect("saved");

    let about = pages.get_page(&anonymous, "about").await.expect("published");
    assert_eq!((about.text.as_str(), about.markdown.as_str()), ("Tea", ""));
    assert_eq!(pages.list_pages(&anonymous).await.expect("listed").items.len(), 1);
    assert_eq!(pages.list_pages(&admin).await.expect("listed").items[0].slug, "terms");
    assert_eq!(refusal(pages.get_page(&anonymous, "terms").await), "page_not_found");
    assert_eq!(refusal(pages.get_terms(&anonymous, draft.version).await), "page_not_found");
}

#[tokio::test]
async fn saving_detects_conflicts_and_limits() {
    let shop = Shop::open().await;
    let (pages, admin) = (shop.client(), shop.someone(Role::Admin));
    let first = pages.save_page(&admin, "terms", new(PageKind::Terms, "One")).await.expect("saved");
    assert_eq!(pages.save_page(&admin, "terms", edit(&first, "One")).await.expect("unchanged"), first);
    pages.save_page(&admin, "terms", edit(&first, "Two")).await.expect("saved");

    assert_eq!(refusal(pages.save_page(&admin, "terms", edit(&first, "Three")).await), "page_changed");
    assert_eq!(refusal(pages.save_page(&admin, "terms", new(PageKind::Other, "Four")).await), "page_exists");
    assert_eq!(refusal(pages.save_page(&admin, "agb", new(PageKind::Terms, "Five")).await), "page_kind_taken");
    assert_eq!(refusal(pages.save_page(&admin, "A b", new(PageKind::Other, "Six")).await), "validation_failed");
    assert_eq!(shop.number("SELECT count(*) FROM operator_acts WHERE action = 'page.save'").await, 2);

    for number in 1..MAX_PAGES {
        pages.save_page(&admin, &number.to_string(), new(PageKind::Other, "More")).await.expect("saved");
    }
    assert_eq!(refusal(pages.save_page(&admin, "last", new(PageKind::Other, "More")).await), "too_many_pages");
}

#[tokio::test]
async fn a_checkout_accepts_only_the_current_terms_which_stay_readable() {
    let shop = Shop::open().await;
    let (carts, admin, ada) = (shop.client(), shop.someone(Role::Admin), shop.shopper());
    let cart = shop.cart_with(&ada, shop.product("10.00").await, 1).await;
    let accepting = |version| CheckoutCart { terms_version: Some(version), ..checkout() };
    let old = carts.save_page(&admin, "terms", new(PageKind::Terms, "Old")).await.expect("saved");
    let current = carts.save_page(&admin, "terms", edit(&old, "Current")).await.expect("saved");

    for version in [old.version, Uuid::new_v4()] {
        assert_eq!(refusal(carts.checkout(&ada, cart.id, accepting(version)).await), "terms_changed");
    }
    let begun = carts.checkout(&ada, cart.id, accepting(current.version)).await.expect("begun");
    assert_eq!(begun.terms_version, Some(current.version));

    carts.delete_page(&admin, "terms").await.expect("deleted");
    assert_eq!(carts.checkout(&ada, cart.id, accepting(current.version)).await.expect("repeated"), begun);
    assert_eq!(carts.get_terms(&ada, current.version).await.expect("kept").html, "<p>Current</p>\n");
}
