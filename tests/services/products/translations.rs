//! Translations of products, categories and options.

use domain::Language;
use products_client::translations::TranslationsApi;
use products_client::{GroupsApi, ProductsApi, UpdateProduct};
use service::{Caller, Error, PageQuery};
use translation::TranslationStatus::{self, Missing, Outdated, Translated};
use translation::{SaveTranslations, TextChange, TranslatableKind, TranslationFilter};

use crate::products::support::Shop;
use crate::products::variants::caps_and_a_mug;

async fn save(shop: &Shop, language: &str, changes: &[(&str, &str, &str)]) -> Result<usize, Error> {
    let changes = changes.iter().map(|(id, key, text)| TextChange::new(id, key, text)).collect();
    Ok(shop
        .products
        .save_translations(&shop.admin, SaveTranslations { language: language.into(), changes })
        .await?
        .changed)
}

/// Lists titles, one to a page.
async fn titles(shop: &Shop, kind: TranslatableKind, status: TranslationStatus) -> Vec<String> {
    let filter = TranslationFilter { language: "fr".into(), kind, status: Some(status), q: None };
    let (mut query, mut titles) = (PageQuery::first(1), Vec::new());
    loop {
        let page = shop.products.list_translations(&shop.admin, &filter, &query).await.unwrap();
        titles.extend(page.items.into_iter().map(|item| item.title));
        let Some(cursor) = page.next_cursor else { return titles };
        query.cursor = Some(cursor);
    }
}

#[tokio::test]
async fn each_text_is_translated_at_once_or_falls_back() {
    let shop = Shop::without_consumers().await;
    let cap = caps_and_a_mug(&shop).await.remove(0);
    let (group, category) = (cap.group_id.to_string(), cap.category_id.unwrap());
    let french = Caller { language: Language::spoken("fr"), ..shop.anyone.clone() };
    let shown = || async { shop.products.products_by_ids(&french, &[cap.id]).await.unwrap().remove(0) };
    assert_eq!(shown().await.name, "Cap - S / Red");

    save(&shop, "fr", &[("option:Red", "name", "Rouge"), (&category.to_string(), "name", "Cadeaux")]).await.unwrap();
    assert_eq!(shown().await.name, "Cap - S / Rouge");
    assert_eq!(shop.products.categories_by_ids(&french, &[category]).await.unwrap()[0].name, "Cadeaux");
    assert_eq!(
        titles(&shop, TranslatableKind::Option, Missing).await,
        ["Blue", "Colour", "L", "S", "Size", "sale, winter", "wool"]
    );
    save(&shop, "fr", &[("option:wool", "name", "laine")]).await.unwrap();
    assert_eq!(shown().await.option_labels["wool"], "laine");

    save(&shop, "fr", &[(&group, "name", "Bonnet"), (&group, "description", "<p onclick=x>En <b>laine</b>")])
        .await
        .unwrap();
    let (variant, page) = (shown().await, shop.products.group_by_slug(&french, "cap").await.unwrap());
    assert_eq!((variant.name.as_str(), variant.description.as_deref()), ("Bonnet - S / Rouge", Some("En laine")));
    assert_eq!((page.name.as_str(), page.description_html.as_deref()), ("Bonnet", Some("<p>En <b>laine</b></p>")));
    assert_eq!((&variant.options, page.option_labels["Red"].as_str()), (&cap.options, "Rouge"));
    assert_eq!(shop.products.group(&shop.anyone, cap.group_id).await.unwrap().name, "Cap");

    save(&shop, "fr", &[(&group, "name", " "), (&group, "description", "")]).await.unwrap();
    assert_eq!(shown().await.description, cap.description);
}

#[tokio::test]
async fn a_changed_original_is_outdated_until_confirmed_and_invalid_changes_save_nothing() {
    let shop = Shop::without_consumers().await;
    let mug = caps_and_a_mug(&shop).await.remove(3);
    let id = mug.group_id.to_string();
    let name = (id.as_str(), "name", "Tasse");
    for (language, change, field) in [
        ("en", name, "language"),
        ("xx", name, "language"),
        ("fr", name, "changes[1].key"),
        ("fr", (&id, "slug", "tasse"), "changes[1].key"),
        ("fr", (&id, "seoTitle", "a\nb"), "changes[1].text"),
        ("fr", (&id, "seoTitle", &"é".repeat(256)), "changes[1].text"),
        ("fr", ("option:Green", "name", "Vert"), "changes[1].id"),
    ] {
        assert_eq!(save(&shop, language, &[name, change]).await.unwrap_err().fields[0].field, field);
    }
    assert_eq!(titles(&shop, TranslatableKind::Product, Missing).await, ["Cap", "Mug"]);

    save(&shop, "fr", &[name]).await.unwrap();
    shop.update(mug.id, UpdateProduct { name: Some("Cup".into()), ..Default::default() }).await.unwrap();
    assert_eq!(titles(&shop, TranslatableKind::Product, Outdated).await, ["Cup"]);
    assert_eq!(save(&shop, "fr", &[name]).await.unwrap(), 1);
    assert_eq!(titles(&shop, TranslatableKind::Product, Translated).await, ["Cup"]);

    shop.products.delete_group(&shop.admin, mug.group_id).await.unwrap();
    assert!(shop.products.translated_languages(&shop.anyone).await.unwrap().languages.is_empty());
}
