//! The storefront after an import of Shopify's products.

use products_client::{GroupsApi, ProductFilter, ProductsApi};
use service::PageQuery;

use super::Importer;
use crate::products::redirects::targets;

async fn names(importer: &Importer, filter: ProductFilter) -> Vec<String> {
    let shop = &importer.shop;
    let page = shop.products.products(&shop.anyone, &filter, &PageQuery::default()).await.unwrap();
    page.items.into_iter().map(|product| product.name).collect()
}

#[tokio::test]
async fn a_type_has_its_url_and_products_keep_the_order_of_the_file() {
    let importer = Importer::new().await;
    let file = "Handle,Title,Product Category,Type,Variant SKU,Variant Price\n\
                spring,Spring,,Rings,A,1\nwinter,Winter,Apparel > Jewelry > Rings,Rings,B,1\n\
                autumn,Autumn,Apparel > Jewelry > Rings,Bands,C,1\n";
    importer.import(file).await.has([3, 0, 0, 0]);
    assert_eq!(names(&importer, ProductFilter::default()).await, ["Spring", "Winter", "Autumn"]);
    for (slug, expected) in [("rings", ["Spring", "Winter"]), ("jewelry-rings", ["Winter", "Autumn"])] {
        let filter = ProductFilter { category_slug: Some(slug.to_owned()), ..Default::default() };
        assert_eq!(names(&importer, filter).await, expected);
    }
}

#[tokio::test]
async fn shoppers_see_a_category_once_it_has_a_listed_product() {
    let importer = Importer::new().await;
    let shop = &importer.shop;
    let file = |status: &str| {
        format!(
            "Handle,Title,Product Category,Type,Published,Status,Variant SKU,Variant Price\n\
             a,A,Home > Old,Gone,true,{status},A,1\nb,B,,Secret,true,unlisted,B,1\nc,C,Home > New,,true,active,C,1\n"
        )
    };
    let seen = async |caller| {
        Vec::from_iter(shop.products.all_categories(caller).await.unwrap().into_iter().map(|category| category.name))
    };
    importer.import(&file("archived")).await;
    assert_eq!(seen(&shop.anyone).await, ["Home", "New"]);
    assert_eq!(seen(&shop.admin).await.len(), 5);
    assert!(shop.products.category_by_slug(&shop.admin, "gone").await.is_ok());
    assert!(shop.products.category_by_slug(&shop.anyone, "gone").await.unwrap_err().is_not_found());
    assert_eq!(shop.products.group_by_slug(&shop.anyone, "b").await.unwrap().name, "B");
    assert_eq!(names(&importer, ProductFilter::default()).await, ["C"]);

    importer.import(&file("active")).await;
    assert_eq!(seen(&shop.anyone).await, ["Gone", "Home", "New", "Old"]);
    assert!(shop.products.category_by_slug(&shop.anyone, "gone").await.is_ok());
}

#[tokio::test]
async fn handles_with_one_slug_stay_two_products() {
    let headings = "Handle,Title,Variant SKU,Variant Price,Variant Inventory Tracker\n";
    let (marked, plain) = ("tea™,Marked,M,1,shopify\n", "tea,Plain,P,2,shopify\n");
    let both = format!("{marked}{plain}");
    for files in [vec![both.as_str()], vec![plain, marked]] {
        let importer = Importer::new().await;
        let shop = &importer.shop;
        for rows in files {
            importer.import(&format!("{headings}{rows}")).await;
        }
        importer.import(&format!("{headings}{both}")).await.has([0, 0, 2, 0]);
        importer.import(&format!("{headings}{marked}")).await.has([0, 0, 1, 0]);
        let found = targets(shop, &["/products/tea%E2%84%A2", "/de/collections/all/products/tea™"]).await;
        assert_eq!(found[0], found[1]);
        for (slug, name) in [("tea", "Plain"), (&found[0]["/products/".len()..], "Marked")] {
            assert_eq!(shop.products.group_by_slug(&shop.anyone, slug).await.unwrap().name, name);
        }
        importer
            .import("Handle,Option1 Value,Location,Available\ntea™,Default Title,Shop,3\ntea,Default Title,Shop,7\n")
            .await;
        assert_eq!((importer.variant("M").await.stock_quantity, importer.variant("P").await.stock_quantity), (3, 7));
    }
}

#[tokio::test]
async fn stock_finds_a_linked_value_by_its_handle_or_name() {
    let importer = Importer::new().await;
    let file = "Handle,Title,Option1 Name,Option1 Value,Option1 Linked To,Variant Price,Variant Inventory Tracker\n\
                a,A,Color,orange-1,product.metafields.shopify.color-pattern,1,shopify\na,,,rose-gold,,1,shopify\n";
    importer.import(file).await.has([2, 0, 0, 0]);
    let stock = "Handle,Option1 Value,Location,Available\na,orange-1,Shop,3\na,Rose Gold,Shop,7\n";
    importer.import(stock).await.has([0, 2, 0, 0]);
    assert_eq!(names(&importer, ProductFilter::default()).await, ["A - Rose gold", "A - Orange"]);
}
