//! Products with variants, from several categories.

use super::{coffee, glassware, juice, tea};
use crate::Content::{Grams, Millilitres};
use crate::look::{Form, Motif, Palette, Style};
use crate::{Content, DemoGroup, DemoProduct, DemoVariant};

pub(crate) const GROUPS: [DemoGroup; 4] = [
    DemoGroup {
        name: ROAST,
        slug: "sunday-roast",
        description: "Milk chocolate, hazelnut and a little orange peel, from Brazil and Guatemala. \
                      Choose whole beans, or we grind them on the day we send them.",
        category: coffee::SHELF.category,
        brand: coffee::KESSEL_KORN,
        tags: &["Organic", "Blend"],
        options: &["Size", "Grind"],
        variants: &[
            ROAST_250.variant("COF-SUN-250-BEA", &["250 g", "Whole bean"], 80).content(Grams(250)),
            ROAST_250.variant("COF-SUN-250-FIL", &["250 g", "Filter"], 45).content(Grams(250)),
            ROAST_250.variant("COF-SUN-250-MOK", &["250 g", "Moka pot"], 30).content(Grams(250)),
            ROAST_500.variant("COF-SUN-500-BEA", &["500 g", "Whole bean"], 52).content(Grams(500)),
            ROAST_500.variant("COF-SUN-500-FIL", &["500 g", "Filter"], 4).content(Grams(500)),
            ROAST_500.variant("COF-SUN-500-MOK", &["500 g", "Moka pot"], 26).content(Grams(500)),
            ROAST_1KG.variant("COF-SUN-1KG-BEA", &["1 kg", "Whole bean"], 24).content(Grams(1000)).was("36.00"),
            ROAST_1KG.variant("COF-SUN-1KG-FIL", &["1 kg", "Filter"], 0).content(Grams(1000)),
        ],
    },
    DemoGroup {
        name: VERBENA,
        slug: "verbena-garden",
        description: "Whole leaves of lemon verbena with a little lemon balm, dried in the shade. \
                      Buy the tin once and refill it from the pouch.",
        category: tea::SHELF.category,
        brand: tea::GARTEN_KESSEL,
        tags: &["Organic", "Caffeine-free"],
        options: &["Size"],
        variants: &[
            VERBENA_100.variant("TEA-VBG-100", &["100 g"], 60).content(Grams(100)),
            VERBENA_250.variant("TEA-VBG-250", &["250 g"], 35).content(Grams(250)),
        ],
    },
    DemoGroup {
        name: QUINCE,
        slug: "quince-and-pear",
        description: "Two parts pear to one part quince, pressed in October and left cloudy. \
                      Serve it cold, or warm it with a clove.",
        category: juice::SHELF.category,
        brand: juice::OBSTHOF_BRANDT,
        tags: &["Organic", "Caffeine-free"],
        options: &["Size"],
        variants: &[
            QUINCE_330.variant("JUI-QPE-330", &["330 ml"], 140).content(Millilitres(330)),
            QUINCE_750.variant("JUI-QPE-750", &["750 ml"], 90).content(Millilitres(750)),
        ],
    },
    DemoGroup {
        name: MUG,
        slug: "workshop-mug",
        description: "A sturdy mug that holds 300 ml, glazed by hand in three colours. \
                      It is safe in the dishwasher.",
        category: glassware::SHELF.category,
        brand: glassware::TOPFEREI_KERN,
        tags: &["Handmade"],
        options: &["Colour"],
        variants: &[
            mug("GLA-WOR-TEA", Palette::Teal).variant("GLA-WOR-TEA", &["Teal"], 32).was("18.00"),
            mug("GLA-WOR-ROS", Palette::Rose).variant("GLA-WOR-ROS", &["Rose"], 21).was("18.00"),
            mug("GLA-WOR-LEM", Palette::Lemon).variant("GLA-WOR-LEM", &["Lemon"], 27).was("18.00"),
        ],
    },
];

const ROAST: &str = "Sunday Roast";
const VERBENA: &str = "Verbena Garden";
const QUINCE: &str = "Quince and Pear";
const MUG: &str = "Workshop Mug";

const ROAST_250: DemoProduct = roast("COF-SUN-250", "9.90", Palette::Tangerine, "250 g");
const ROAST_500: DemoProduct = roast("COF-SUN-500", "17.90", Palette::Teal, "500 g");
const ROAST_1KG: DemoProduct = roast("COF-SUN-1KG", "32.00", Palette::Espresso, "1 kg");
const VERBENA_100: DemoProduct = verbena("TEA-VBG-100", "7.50", Form::Tin, "100 g · loose leaf");
const VERBENA_250: DemoProduct = verbena("TEA-VBG-250", "15.00", Form::Pouch, "250 g · refill");
const QUINCE_330: DemoProduct = quince("JUI-QPE-330", "2.40", Form::SodaBottle, "330 ml");
const QUINCE_750: DemoProduct = quince("JUI-QPE-750", "4.50", Form::JuiceBottle, "750 ml");

const fn roast(sku: &'static str, price: &'static str, palette: Palette, note: &'static str) -> DemoProduct {
    let product = coffee::SHELF.product(sku, ROAST, price, 0);
    product.look(Form::Pouch, palette, Style::Hills, Motif::Sun).label(coffee::KESSEL_KORN, note)
}

const fn verbena(sku: &'static str, price: &'static str, form: Form, note: &'static str) -> DemoProduct {
    let product = tea::SHELF.product(sku, VERBENA, price, 0).served("#d5c95e", Form::Mug);
    product.look(form, Palette::Sage, Style::Medallion, Motif::Sprig).label(tea::GARTEN_KESSEL, note)
}

const fn quince(sku: &'static str, price: &'static str, form: Form, note: &'static str) -> DemoProduct {
    let product = juice::SHELF.product(sku, QUINCE, price, 0).served("#e3bd55", Form::Highball);
    product.look(form, Palette::Olive, Style::Classic, Motif::Apple).label(juice::OBSTHOF_BRANDT, note)
}

const fn mug(sku: &'static str, palette: Palette) -> DemoProduct {
    let product = glassware::SHELF.product(sku, MUG, "14.00", 0).served("#3a2013", Form::Mug);
    product.look(Form::Mug, palette, Style::Classic, Motif::Bird).label(glassware::TOPFEREI_KERN, "300 ml")
}

impl DemoProduct {
    /// A variant that is sold in this package, at its price.
    const fn variant(self, sku: &'static str, values: &'static [&'static str], stock: u32) -> DemoVariant {
        DemoVariant { sku, values, price: self.price, compare_at_price: None, stock, content: None, package: self }
    }
}

impl DemoVariant {
    const fn content(mut self, content: Content) -> Self {
        self.content = Some(content);
        self
    }

    const fn was(mut self, compare_at_price: &'static str) -> Self {
        self.compare_at_price = Some(compare_at_price);
        self
    }
}
